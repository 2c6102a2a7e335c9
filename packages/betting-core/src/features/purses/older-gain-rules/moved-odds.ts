// Finds odds that were far above the market's own other prices. The book cannot know a true price, but it has these.
//
// Odds are far above another price if they were twice as high, or their chance was 10 points lower, such as 2.50
// against 2.00. For a bet before the start, the prices from a week before it until a day after it count, and none in
// play. Moving the start into the past does not change that. Odds in play count only if they rose in the five minutes
// before the bet, and fell back in the five after it. In football with a live score, they need not fall back if their
// chance dropped by 25 points without a goal or a red card.
//
// A market keeps up to 200 prices. So some gains show at most as a streak: those from a price that was always wrong,
// from one that was raised in play more than five minutes before the bet, or from a false score that stands.

import { ODDS_SCALE } from "../../../kernel/base/units.ts";
import type { BookState } from "../../../all-features/book-state.ts";
import { type GameRecord, NONE } from "../../../kernel/games/game-record.ts";
import { peopleBehind } from "../../pricers/pricers-table.ts";
import { DAY_MS } from "../../limits/limit-windows.ts";

/** A bet took `odds` on an outcome of this market, which also stood at `usual`. Both are in ten-thousandths. */
export interface MovedOdds {
  readonly game: number;
  readonly odds: number;
  readonly usual: number;
}

/** Longer spans would take the slow drift of an outright for a move. */
const BEFORE_MS = 7 * DAY_MS;
const AFTER_MS = DAY_MS;
/** In play, goals and the clock move prices far. So a rise counts only within this time, if it fell back as fast or nothing explains it. */
const IN_PLAY_MS = 5 * 60_000;

/**
 * Returns the move behind a pick, if a person has priced its market. It reads no file.
 *
 * @param taken the agreed odds. A builder's pick has none, and counts with those of its market
 */
export function movedOddsOf(
  state: BookState,
  { game: id, position }: { readonly game: number; readonly position: number },
  placed: { readonly at: number; readonly index: number },
  taken?: number,
): MovedOdds | undefined {
  const game = state.games.isArchived(id) ? undefined : state.games.get(id);
  if (!game?.quotes?.changes) return undefined;
  const { at, index } = placed;
  const start = playFrom(state, game);
  const isInPlay = at >= start;
  const from = at - (isInPlay ? IN_PLAY_MS : BEFORE_MS);
  const until = isInPlay ? at + IN_PLAY_MS : Math.min(at + AFTER_MS, start - 1);
  // A non-runner shortens the other prices, and a deduction answers for that.
  const lastIndex = game.withdrawn.find((each) => each.index > index)?.index ?? Infinity;
  const quietFrom = isInPlay ? lastIncidentBefore(state, game, at) : Infinity;
  let [before, whileQuiet, shown, after] = [Infinity, Infinity, 0, Infinity];
  eachPrice(game, position, (price, setAt, setIndex) => {
    if (setIndex <= index) {
      before = setAt < from ? price : Math.min(before, price);
      if (setAt > quietFrom) whileQuiet = setAt < from ? price : Math.min(whileQuiet, price);
      shown = price;
    } else if (setAt <= until && setIndex < lastIndex) after = Math.min(after, price);
  });
  const odds = taken ?? shown;
  const inPlay = outrunsClock(odds, whileQuiet) ? whileQuiet : Math.max(before, after);
  const usual = isInPlay ? inPlay : Math.min(before, after);
  return isFarAbove(odds, usual) && peopleBehind(state, [id])?.length !== 0
    ? { game: id, odds, usual }
    : undefined;
}

export function movedOddsOfBet(state: BookState, bet: number): MovedOdds | undefined {
  const { game, outcome, at, index, odds } = state.bets;
  const pick = { game: game.get(bet), position: outcome.get(bet) };
  return movedOddsOf(state, pick, { at: at.get(bet), index: index.get(bet) }, odds.get(bet));
}

/** The outcome's highest and lowest price, if they are far apart. @param taken odds that the history may have left out */
export function widestMoveOf(game: GameRecord, position: number, taken = 0): MovedOdds | undefined {
  if (game.quotes === null) return undefined;
  let [usual, odds] = [Infinity, taken];
  eachPrice(game, position, (price) => {
    usual = Math.min(usual, price);
    odds = Math.max(odds, price);
  });
  return isFarAbove(odds, usual) ? { game: game.text.id, odds, usual } : undefined;
}

/** When the market's prices began to follow the play. The listed start will not do, because a trader can move it afterwards. */
function playFrom({ fixtures }: BookState, game: GameRecord): number {
  const fixture = fixtures.of(game);
  if (fixture?.inPlay === false || game.text.startsAt === NONE) return Infinity;
  return fixture?.noticedAt ?? game.text.startsAt;
}

/** When the book last heard of a goal or a red card. Where it does not know them all, any price may have followed one. */
function lastIncidentBefore({ fixtures }: BookState, game: GameRecord, at: number): number {
  const { live, sport = "football", goals = [], cards = [] } = fixtures.of(game) ?? {};
  if (live === undefined || sport !== "football") return Infinity;
  const times = [live.scoredAt ?? 0, ...[...goals, ...cards].map(({ reportedAt = 0 }) => reportedAt)];
  return Math.max(0, ...times.filter((time) => time <= at));
}

/** A chance that is lower by a quarter. Five minutes without a goal take less than that from any outcome. */
function outrunsClock(odds: number, usual: number): boolean {
  return 4 * ODDS_SCALE * (odds - usual) >= odds * usual;
}

/** Twice the odds, or a chance that is lower by a tenth. */
function isFarAbove(odds: number, usual: number): boolean {
  return odds >= 2 * usual || 10 * ODDS_SCALE * (odds - usual) >= odds * usual;
}

/** Visits the prices at which the outcome was offered, oldest first. The history may lack the present one. */
function eachPrice(
  { quotes, text }: GameRecord,
  position: number,
  visit: (price: number, at: number, index: number) => void,
): void {
  const { points, at, index } = quotes!;
  for (let point = 0; point < points.length; point += 2 + text.labels.length) {
    const price = points[point + 2 + position]!;
    if (price > 0) visit(price, points[point + 1]!, points[point]!);
  }
  if (text.virtual[position]! > 0) visit(text.virtual[position]!, at, index);
}
