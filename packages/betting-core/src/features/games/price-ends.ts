// When the prices of a market end at the latest, however long their sender says that they hold.

import { SINCE } from "../../base/versions.ts";
import { needsHalfTime } from "../../markets/market-kind.ts";
import type { BookState } from "../../state/book-state.ts";
import { isReported } from "../../state/tables/fixture-life.ts";
import { isOver } from "../../state/tables/fixtures-table.ts";
import { type GameRecord, NONE } from "../../state/tables/game-record.ts";
import { phaseEndOf } from "../../state/tables/match-clock.ts";
import { followsTie, restOfTie } from "../../state/tables/tie-markets.ts";

/** Returns `validUntil`, or the earlier time from which no price of this market can be right. */
export function validAtMost(
  state: BookState,
  game: GameRecord,
  validUntil: number,
  byModel: boolean = game.desk?.byModel === true,
): number {
  const end = byModel && state.version >= SINCE.phasesEnd ? modelEndOf(state, game) : tieEndOf(state, game);
  return end === undefined || (validUntil !== NONE && validUntil < end) ? validUntil : Math.max(0, end);
}

/** When the model stops pricing a market in the present phase of its match. */
export function modelEndOf({ fixtures, version }: BookState, game: GameRecord): number | undefined {
  const live = fixtures.of(game)?.live;
  const kind = game.desk?.kind;
  return live && kind ? phaseEndOf(live, version, needsHalfTime(kind)) : undefined;
}

/** Nothing tells a market on a tie how another leg goes. So it takes no bets from that leg's start until its result. */
function tieEndOf(state: BookState, game: GameRecord): number | undefined {
  const fixture = state.fixtures.of(game);
  if (fixture === undefined || !followsTie(fixture, game)) return undefined;
  const starts = restOfTie(state, fixture)
    .filter((other) => other.tie?.leg !== undefined && !isOver(other) && other.facts?.state !== "postponed")
    .map((other) => (isReported(other) ? Math.min(other.startsAt, state.at) : other.startsAt));
  return starts.length === 0 ? undefined : Math.min(...starts);
}
