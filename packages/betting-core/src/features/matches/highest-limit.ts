// The most that the house can lose on one market of a fixture.

import { type MinorUnits, trusted } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { limitOf } from "../../kernel/games/margin.ts";
import { isOver } from "../fixtures/fixtures-table.ts";
import { marketsOf } from "./markets-of.ts";

export function highestLimit(state: BookState, fixtureId: number): MinorUnits {
  const fixture = state.fixtures.get(fixtureId);
  if (fixture === undefined || isOver(fixture)) return trusted(0);
  const running = marketsOf(state, fixture).filter(({ result }) => result === null);
  return trusted(Math.max(state.fixtureLimits.get(fixtureId) ?? 0, ...running.map(limitOf)));
}
