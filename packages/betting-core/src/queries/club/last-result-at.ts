import { mainMarketOf } from "../../features/matches/changed-sport.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { NONE } from "../../kernel/games/game-record.ts";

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
