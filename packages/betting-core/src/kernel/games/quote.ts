// Gives a quoted game its odds, and keeps a history of them that never outgrows 200 points.

import type { KernelState } from "../state.ts";
import type { GameRecord } from "./game-record.ts";
import { rowsIn } from "./rows-in.ts";

const POINTS_MAX = 200;

/**
 * Sets the odds and adds them to the history.
 *
 * @param game a record that `GamesTable` has made writable
 * @param keepsClosing whether the points so far are those from before the start, and must stay
 */
export function quote(
  { index, at }: KernelState,
  game: GameRecord,
  odds: readonly number[],
  keepsClosing = false,
): void {
  const { text, quotes } = game;
  const kept = keepsClosing && quotes !== null && { beforePlay: quotes.beforePlay ?? pointsUpToNow(game) };
  game.text = { ...text, pricing: { ...text.pricing, odds }, virtual: odds };
  const changes = quotes === null ? 0 : quotes.changes + 1;
  let { points = [], stride = 1 } = quotes ?? {};
  if (changes % stride === 0) points = points.concat(index, at, odds);
  const width = 2 + odds.length;
  if (points.length === POINTS_MAX * width) {
    points = rowsIn(points, width)
      .filter((_, place) => place % 2 === 0)
      .flat();
    stride *= 2;
  }
  game.quotes = { points, stride, changes, index, at, ...kept };
}

/** The points of a game's history, ending with its present odds. Only a quoted game has any. */
export function pointsUpToNow({ quotes, text }: GameRecord): readonly number[] {
  if (quotes === null) return [];
  const { points, changes, stride, index, at } = quotes;
  return changes % stride === 0 ? points : points.concat(index, at, text.virtual);
}
