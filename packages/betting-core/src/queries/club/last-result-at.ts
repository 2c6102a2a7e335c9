import { mainMarketOf } from "../../features/fixtures/changed-sport.ts";
import type { BookState } from "../../state/book-state.ts";
import { NONE } from "../../state/tables/game-record.ts";

export function lastResultAt(state: BookState, fixtureIds: readonly number[], startedBy: number): number {
  const times = fixtureIds.map((id) => {
    const match = state.fixtures.get(id);
    if (match === undefined || match.startsAt > startedBy) return 0;
    const main = mainMarketOf(state, match);
    const isCorrected = match.replacedFacts?.some(({ facts }) => facts.state === "final") === true;
    // A match for points may have no market, and then the book does not know when its result came.
    if (isCorrected || main === undefined) return match.startsAt;
    return main.settledAt === NONE ? 0 : main.settledAt;
  });
  return Math.max(0, ...times);
}
