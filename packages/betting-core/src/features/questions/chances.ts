// The chances of a question with moving odds: now, and from its opening on.

import type { BookState } from "../../all-features/book-state.ts";
import { BASIS_POINTS } from "../../kernel/base/units.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { marketOf, positionsLeft } from "../../kernel/games/market-prices.ts";
import { lmsrChanceOf } from "../../kernel/pricing/lmsr.ts";
import { gameAsTraded } from "../../kernel/settlement/change-sums.ts";
import { isCalledOffQuestion } from "../../kernel/settlement/payout-rule.ts";
import { POINTS_MAX, replayGame } from "../odds-history/odds-history.ts";

/** Undoing a call-off reads every sale of the question, and each list of questions needs the result. */
const asTraded = new WeakMap<GameRecord, GameRecord>();

/** Returns the game to read odds and chances from. A call-off undoes the sales, but leaves those as they were at the close. */
export function gameAsPriced(state: BookState, game: GameRecord): GameRecord {
  if (!isCalledOffQuestion(game)) return game;
  const known = asTraded.get(game);
  if (known?.version === game.version) return known;
  const traded = gameAsTraded(state, game);
  asTraded.set(game, traded);
  return traded;
}

/** Returns the opening, evenly many of the entries that have moved the chances, and the last of them. O(bets of the game). */
export function chanceHistory(state: BookState, game: GameRecord): { at: number; chances: number[] }[] {
  const { id } = game.text;
  const departures = state.departures.ofGame(id);
  const end = departures.find(({ late }) => late)?.index ?? Number.POSITIVE_INFINITY;
  const moves = new Set(departures.map(({ index }) => index).filter((index) => index < end));
  const changes = state.order.countOf(id) + moves.size + game.withdrawn.length;
  const stride = Math.max(1, Math.ceil(changes / (POINTS_MAX - 1)));
  const points: { at: number; chances: number[] }[] = [];
  let [seen, lastAt] = [0, 0];
  replayGame(state, game, ({ index, at }, then) => {
    if (index >= end) return;
    lastAt = at;
    if (seen++ % stride === 0) points.push({ at, chances: chancesIn(then) });
  });
  if ((seen - 1) % stride !== 0) points.push({ at: lastAt, chances: chancesIn(gameAsPriced(state, game)) });
  return points;
}

/** A withdrawn answer has none, and the others are priced as a question of their own. They have four decimals. */
export function chancesIn(game: GameRecord): number[] {
  const left = positionsLeft(game);
  const market = marketOf(game, left);
  const chances = game.staked.map(() => 0);
  for (const [place, position] of left.entries())
    chances[position] = Math.round(lmsrChanceOf(market, place) * BASIS_POINTS) / BASIS_POINTS;
  return chances;
}
