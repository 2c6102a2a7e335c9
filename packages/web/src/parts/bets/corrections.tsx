import { formatMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import { strings } from "../../strings/strings.ts";
import { Icon } from "../graphics/icon.tsx";
import { type Corrected, useScoreCorrections } from "./use-score-corrections.ts";

/** Each time that the house changed a bet: when, from which score to which, what it took back or paid, and why. A frozen bet says so. */
export function Corrections({ bet }: { bet: Corrected & { readonly underReview?: true } }) {
  const words = strings.corrections;
  const scores = useScoreCorrections(bet);
  const notes = (bet.corrections ?? []).map(({ at, amount, reason }, position) => {
    const score = scores[position];
    return (
      <p key={position} class="note warn">
        <Icon name="undo" />
        <span>
          {words.at(formatTime(at))} {"legs" in bet && score && `${score.match}: `}
          {score && words.score(score.from, score.to)}{" "}
          {amount !== 0 && (
            <b>{(amount < 0 ? strings.settled.takenBack : words.paid)(formatMoney(Math.abs(amount)))}</b>
          )}{" "}
          {reason && words.reason(reason)}
        </span>
      </p>
    );
  });
  return (
    <>
      {notes}
      {bet.underReview && <p class="note warn">{words.underReview}</p>}
    </>
  );
}
