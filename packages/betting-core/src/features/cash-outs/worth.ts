// What a bet on a quoted market is worth: each grade's payout, times the chance of that grade. With a stake s, a payout
// P, the chance r that stakes go back, and the chance q of a win if they do not, that is r·s + (1 − r)·q·P. A half
// result is half a return, so the formula covers quarter lines too.
//
// The model's prices bring q and r with them, so `apply` runs no model. Other odds give only q. Then r is known to lie in
// a range, and the bet is worth what the worse end of that range says.

import { BASIS_POINTS, CERTAIN, ODDS_MAX, ODDS_SCALE } from "../../kernel/base/units.ts";
import type { MarketChances } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { defaultPushBp } from "../../markets/market-kind.ts";
import { chanceBehind } from "../../markets/overround.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { Fraction } from "../due/lines.ts";
import { positionsLeft, pricesOf } from "../../kernel/games/market-prices.ts";
import { hasBegun } from "../fixtures/fixture-life.ts";
import { type GameRecord, isDecided, placesIn } from "../../kernel/games/game-record.ts";
import { hasPassed } from "../../kernel/games/stops.ts";

const SURE = BigInt(CERTAIN);
const SCALE = BigInt(ODDS_SCALE);

/**
 * Returns what a stake of 1 on an outcome is worth at that time, or undefined if a price is missing.
 *
 * @param ifWon what that stake pays if it wins
 */
export function worthOf(
  state: BookState,
  game: GameRecord,
  position: number,
  ifWon: Fraction,
  at: number,
): Fraction | undefined {
  const odds = pricesOf(game).odds[position] as number;
  if (odds === 0) return undefined;
  const known = modelChancesOf(state, game);
  const chance = known?.wins[position] ?? chanceByOdds(game, odds);
  if (chance === undefined) return undefined;
  // Nobody sells for more than the same payout costs as a new bet.
  const [wins, of] = chance * odds > CERTAIN * ODDS_SCALE ? [SCALE, BigInt(odds)] : [BigInt(chance), SURE];
  const [decided, whole] = [wins * ifWon[0], of * ifWon[1]];
  // A return pulls the worth towards the stake, so an unknown one may only lower a gain.
  const assumed = decided > whole ? pushBpAtMost(state, game, at) * (CERTAIN / BASIS_POINTS) : 0;
  const returned = BigInt(known?.returned ?? assumed);
  return [returned * whole + (SURE - returned) * decided, SURE * whole];
}

/**
 * The highest chance that the game returns its stakes, in basis points, where no model says it. Before the start that is
 * the game's `pushBp`. In play the score and the clock can make a push all but certain.
 */
export function pushBpAtMost(state: BookState, game: GameRecord, at: number): number {
  const { text, trading } = game;
  const { pushBp = 0 } = text.pricing;
  const canPush = pushBp > 0 || (trading?.kind && defaultPushBp(trading.kind) > 0);
  if (!canPush || state.version < SINCE.salesByWorth) return pushBp;
  const fixture = state.fixtures.of(game);
  const isInPlay = fixture ? hasBegun(fixture, at, state.version) : hasPassed(text.startsAt, at);
  return isInPlay ? BASIS_POINTS : pushBp;
}

/** A model that has ended leaves its last odds, but its chances do not follow the match. */
function modelChancesOf({ fixtures }: BookState, game: GameRecord): MarketChances | undefined {
  return fixtures.of(game)?.model === undefined ? undefined : (game.trading?.chances ?? undefined);
}

/**
 * The overround is known only if all outcomes that can still win have odds. The longest odds stand for every smaller
 * chance too, so they say nothing.
 */
function chanceByOdds(game: GameRecord, own: number): number | undefined {
  const { odds } = pricesOf(game);
  const all = positionsLeft(game)
    .filter((position) => !isDecided(game, position))
    .map((position) => odds[position] as number);
  return all.includes(0) || own === ODDS_MAX ? undefined : chanceBehind(own, all, placesIn(game));
}
