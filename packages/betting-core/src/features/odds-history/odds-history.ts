// A game's odds from its opening to now. The cost does not grow with the number of its bets.

import type { BookState } from "../../all-features/book-state.ts";
import { trusted } from "../../kernel/base/units.ts";
import { emptyGame, type GameRecord, type QuoteHistory } from "../../kernel/games/game-record.ts";
import { shownOdds } from "../../kernel/games/game-view.ts";
import { pricesOf } from "../../kernel/games/market-prices.ts";
import { rowsIn } from "../../kernel/games/rows-in.ts";
import { OddsReplay } from "../../kernel/large-games/odds-replay.ts";
import { promiseOf } from "../../kernel/settlement/payout-rule.ts";
import type { OddsPoint } from "../../kernel/views.ts";

export const POINTS_MAX = 1000;
/**
 * The chart of a game with more bets comes from its samples. A smaller game is replayed, so each bet can be a point.
 */
const REPLAYED_BETS_MAX = 4_096;

interface Moment {
  readonly index: number;
  readonly at: number;
}

export function oddsHistory(state: BookState, game: GameRecord, since: number): OddsPoint[] {
  const { quotes, text } = game;
  if (quotes === null && state.games.isArchived(text.id))
    return state.files.chart(text.id).filter(({ index }) => index >= since);
  if (quotes === null && state.order.countOf(text.id) <= REPLAYED_BETS_MAX)
    return replayed(state, game, since);
  const now = pointOf(quotes ?? lastChangeOf(state, game), pricesOf(game).odds);
  const points = quotes === null ? sampled(state, game) : quotedPoints(quotes, text.labels.length);
  return [...points.filter(({ index }) => index < now.index), now].filter(({ index }) => index >= since);
}

function quotedPoints({ points }: QuoteHistory, outcomes: number): OddsPoint[] {
  return rowsIn(points, 2 + outcomes).map(([index = 0, at = 0, ...odds]) => pointOf({ index, at }, odds));
}

function sampled(state: BookState, game: GameRecord): OddsPoint[] {
  const samples = state.large.samples
    .of(game)
    .map(([bet = 0, ...odds]) => pointOf(placementOf(state, bet), odds));
  return [pointOf(opening(game), pricesOf(emptyGame(game.text, 0)).odds), ...samples];
}

function replayed(state: BookState, game: GameRecord, since: number): OddsPoint[] {
  let count = 0;
  replayGame(state, game, ({ index }) => {
    if (index >= since) count++;
  });
  const stride = Math.max(1, Math.ceil((count - 1) / (POINTS_MAX - 1)));
  const points: OddsPoint[] = [];
  let place = 0;
  replayGame(state, game, (moment, then) => {
    if (moment.index < since) return;
    if (place % stride === 0 || place === count - 1) points.push(pointOf(moment, pricesOf(then).odds));
    place++;
  });
  return points;
}

/** Visits the game at its opening, and after each entry that moved its odds. */
export function replayGame(
  state: BookState,
  game: GameRecord,
  visit: (moment: Moment, then: GameRecord) => void,
): void {
  const { bets } = state;
  const replay = new OddsReplay(state, game);
  const played = (moment: Moment): void => visit(moment, replay.game);
  played(opening(game));
  for (let place = 1; place <= state.order.countOf(game.text.id); place++) {
    const bet = state.order.betAt(game.text.id, place);
    const moment = placementOf(state, bet);
    replay.playMoves(moment.index - 1, played);
    const stake = bets.stake.get(bet);
    replay.playBet(bet, bets.outcome.get(bet), stake, promiseOf(game, stake, bets.odds.get(bet)));
    played(moment);
  }
  replay.playMoves(state.index, played);
}

function lastChangeOf(state: BookState, { text, lastBet, withdrawn }: GameRecord): Moment {
  const moments = [placementOf(state, lastBet), ...state.departures.ofGame(text.id).slice(-1), ...withdrawn];
  return moments.reduce((last, moment) => (moment.index > last.index ? moment : last));
}

function opening({ text }: GameRecord): Moment {
  return { index: text.createdIndex, at: text.createdAt };
}

function placementOf({ bets }: BookState, bet: number): Moment {
  return { index: bets.index.get(bet), at: bets.at.get(bet) };
}

function pointOf({ index, at }: Moment, odds: readonly number[]): OddsPoint {
  return { index: trusted(index), at: trusted(at), odds: odds.map(shownOdds) };
}
