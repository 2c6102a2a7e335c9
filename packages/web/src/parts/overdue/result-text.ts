import type { Facts, Fixture } from "@quorumbook/client";

/** Such as "1–1 (1–0) → Ashby". It shows every field, because the organiser confirms them all with one tap. */
export function resultText({ participants }: Fixture, facts: Facts): string {
  const { sets, score, halfTime, scoreAfterOvertime, winner, order } = facts;
  const first = winner === undefined ? order?.[0] : [winner];
  const winners = first?.map((side) => participants[side - 1]).join(" = ");
  if (!sets && !score && winners) return winners;
  return [
    sets?.join("–"),
    score?.join("–"),
    halfTime && `(${halfTime.join("–")})`,
    scoreAfterOvertime && `→ ${scoreAfterOvertime.join("–")}`,
    winners && `→ ${winners}`,
  ]
    .filter(Boolean)
    .join(" ");
}
