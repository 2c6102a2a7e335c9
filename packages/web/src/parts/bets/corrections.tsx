import type { Bet } from "@quorumbook/client";
import { formatMoney } from "../../format/money.ts";
import { formatTime } from "../../format/time.ts";
import { strings } from "../../strings.ts";
import { Icon } from "../look/icon.tsx";

/** Each time that the house changed a bet: when, what it took back or paid, and why. */
export function Corrections({ corrections = [] }: Pick<Bet, "corrections">) {
  const words = strings.corrections;
  return corrections.map(({ at, amount, reason }, position) => (
    <p key={position} class="note warn">
      <Icon name="undo" />
      <span>
        {words.at(formatTime(at))}{" "}
        {amount !== 0 && (
          <b>{(amount < 0 ? strings.settled.takenBack : words.paid)(formatMoney(Math.abs(amount)))}</b>
        )}{" "}
        {reason && words.reason(reason)}
      </span>
    </p>
  ));
}
