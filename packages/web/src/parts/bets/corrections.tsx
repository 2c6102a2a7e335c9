import { formatMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import { strings } from "../../strings/strings.ts";
import { Icon } from "../graphics/icon.tsx";
import { type Corrected, useScoreCorrections } from "./use-score-corrections.ts";

/** Each time that the house changed a bet: when, from which score to which, what it took back or paid, and why. A frozen bet says so. */
export function Corrections({
  bet,
}: {
  bet: Corrected & { readonly underReview?: true; readonly status?: string; readonly stake?: number };
}) {
  const words = strings.corrections;
  const scores = useScoreCorrections(bet);
  // A void of an open bet only returns its stake, which the card says already.
  const [first, ...later] = bet.corrections ?? [];
  const isRefund =
    !("legs" in bet) && bet.status === "void" && later.length === 0 && first?.amount === bet.stake;
  const notes = (bet.corrections ?? []).map(({ at, amount, reason }, position) => {
    if (isRefund)
      return (
        reason && (
          <p key={position} class="hint fate">
            {words.reason(reason)}
          </p>
        )
      );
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
