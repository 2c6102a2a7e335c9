// When the prices of a market end at the latest, however long their sender says that they hold.

import { SINCE } from "../../base/versions.ts";
import { needsHalfTime } from "../../markets/market-kind.ts";
import type { BookState } from "../../state/book-state.ts";
import { blindFrom } from "../../state/tables/deciding-matches.ts";
import { type Desk, type GameRecord, NONE } from "../../state/tables/game-record.ts";
import { phaseEndOf } from "../../state/tables/match-clock.ts";
import { followsTie } from "../../state/tables/tie-markets.ts";

/** Returns `validUntil`, or the earlier time from which no price of this market can be right. */
function validAtMost(
  state: BookState,
  game: GameRecord,
  validUntil: number,
  byModel: boolean = game.desk?.byModel === true,
): number {
  const end = byModel && state.version >= SINCE.phasesEnd ? modelEndOf(state, game) : blindFrom(state, game);
  return end === undefined || (validUntil !== NONE && validUntil < end) ? validUntil : Math.max(0, end);
}

/** When the model stops pricing a market in the present phase of its match. */
export function modelEndOf({ fixtures, version }: BookState, game: GameRecord): number | undefined {
  const live = fixtures.of(game)?.live;
  const kind = game.desk?.kind;
  return live && kind ? phaseEndOf(live, version, needsHalfTime(kind)) : undefined;
}

/**
 * The fields of a desk whose prices were given until `asked`. A market on a tie remembers that time, so its prices hold
 * longer again if the other leg is confirmed or put off.
 */
export function validityOf(
  state: BookState,
  game: GameRecord,
  asked: number,
  byModel?: boolean,
): Partial<Desk> {
  const remembers = state.version >= SINCE.decidingMatches && followsTie(state.fixtures.of(game), game);
  return { validUntil: validAtMost(state, game, asked, byModel), ...(remembers && { askedUntil: asked }) };
}
