import type { Facts, Fixture } from "@quorumbook/client";

/** Such as "1–1 (1–0) → Ashby". It shows every field, because the organiser confirms them all with one tap. */
export function resultText({ participants }: Fixture, facts: Facts): string {
  const { sets, score, halfTime, scoreAfterOvertime, winner, order } = facts;
  const first = winner === undefined ? order?.[0] : [winner];
  return [
    sets?.join("–"),
    score?.join("–"),
    halfTime && `(${halfTime.join("–")})`,
    scoreAfterOvertime && `→ ${scoreAfterOvertime.join("–")}`,
    first && `→ ${first.map((side) => participants[side - 1]).join(" = ")}`,
  ]
    .filter(Boolean)
    .join(" ");
}
