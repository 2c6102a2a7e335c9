// A fixture that was stored under a wrong sport gets its own. Its bets stand, but prices that were made for football must go.

import { SINCE } from "../../kernel/base/versions.ts";
import { sportOf } from "../../markets/sport.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";

export function changesSport(state: BookState, old: FixtureRecord | undefined, next: FixtureRecord): boolean {
  return state.version >= SINCE.changedSports && old !== undefined && sportOf(old) !== sportOf(next);
}

export function withoutFormerModel(state: BookState, old: FixtureRecord, next: FixtureRecord): FixtureRecord {
  return changesSport(state, old, next) ? amended(next, { model: undefined }) : next;
}

/** The first market, unless that waits for the model of a former sport. */
export function mainMarketOf({ games }: BookState, fixture: FixtureRecord): GameRecord | undefined {
  const { gameIds } = fixture;
  const isPriced = (id: number): boolean => games.get(id)?.trading?.awaitsModel !== true;
  const priced = sportOf(fixture) === "football" ? undefined : gameIds.find(isPriced);
  return games.get(priced ?? gameIds[0] ?? 0);
}
