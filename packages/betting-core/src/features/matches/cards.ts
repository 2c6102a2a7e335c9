// The red cards of a match, as its live scores count them.

import type { Score } from "../../kernel/base/refusal-details.ts";
import type { ReportedCard } from "../../markets/live-score.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";

/** The cards after a new count, or undefined if there are none. A lower count takes back that side's last cards. */
export function cardsAfter(
  { cards = [] }: FixtureRecord,
  counts: Score,
  report: Omit<ReportedCard, "side">,
): ReportedCard[] | undefined {
  const after = counts.flatMap((count, place) => {
    const side = place + 1;
    const known = cards.filter((card) => card.side === side);
    return Array.from({ length: count }, (_, number) => known[number] ?? { side, ...report });
  });
  return after.length === 0 ? undefined : after.sort((one, other) => one.reportedAt - other.reportedAt);
}
