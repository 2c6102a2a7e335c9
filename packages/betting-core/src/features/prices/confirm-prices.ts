// Notes when a feed's source last stood by a price. Only the rule `risk` asks for that.

import { SINCE } from "../../kernel/base/versions.ts";
import { isGuessed } from "../../match-model/fixture-model.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { amended } from "../fixtures/fixtures-table.ts";
import { setTrading } from "../../kernel/games/game-record.ts";

export function notesConfirmations({ version, rules }: BookState): boolean {
  return version >= SINCE.confirmedPrices && rules?.risk !== undefined;
}

export function confirmOdds(state: BookState, gameId: number, confirmedAt: number): void {
  if (notesConfirmations(state)) state.games.amend(gameId, (game) => setTrading(game, { confirmedAt }));
}

/** A guess knows no news, however often it is repeated. */
export function confirmModel(state: BookState, fixtureId: number, modelConfirmedAt: number): void {
  const fixture = state.fixtures.get(fixtureId)!;
  if (notesConfirmations(state) && fixture.model !== undefined && !isGuessed(fixture.model))
    state.fixtures.put(fixtureId, amended(fixture, { modelConfirmedAt }));
}
