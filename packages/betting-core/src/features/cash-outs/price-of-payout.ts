// What a question with moving odds pays to be rid of a promised payout. A single bet and a position both ask here.

import type { BookState } from "../../all-features/book-state.ts";
import { mulDiv } from "../../kernel/base/numbers/mul-div.ts";
import { BASIS_POINTS } from "../../kernel/base/units.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { marketOf, positionsLeft } from "../../kernel/games/market-prices.ts";
import { slackOn } from "../../kernel/games/risk.ts";
import { lmsrWorthOf } from "../../kernel/pricing/lmsr.ts";
import { liabilityOf } from "../../kernel/settlement/payout-rule.ts";
import { isSubsidised } from "../subsidies/subsidies-table.ts";
import { saleCutOf } from "./rules.ts";

/** The price of a payout on one outcome. */
export function priceOfPayout(state: BookState, game: GameRecord, own: number, payout: number): number {
  return priceOfPayouts(
    state,
    game,
    game.staked.map((_, position) => (position === own ? payout : 0)),
  );
}

/**
 * There is always a price, which may be 0. The house takes no cut on a question that a customer has funded.
 *
 * @param payouts one for each outcome
 */
export function priceOfPayouts(state: BookState, game: GameRecord, payouts: readonly number[]): number {
  const { pricing } = game.text;
  const left = positionsLeft(game);
  const worth = lmsrWorthOf(
    marketOf(game, left),
    left.map((position) => payouts[position]!),
  );
  const cut = isSubsidised(state, game) ? 0 : saleCutOf(state);
  // The formula keeps within the margin, unless staff have voided stakes, or the margin is a coin or two.
  // No price exceeds the greatest payout, so the house cannot lose more on that outcome.
  const most = Math.max(...payouts);
  const room = left
    .filter((other) => payouts[other]! < most)
    .map((other) => slackOn(game, other, pricing.margin) + payouts[other]!);
  return Math.max(0, Math.min(mulDiv(worth, BASIS_POINTS - cut, BASIS_POINTS), ...room));
}

/** By how much a bet's payout falls if so much of its standing stake is sold. */
export function payoutSold(
  state: BookState,
  game: GameRecord,
  bet: number,
  standing: number,
  stake: number,
): number {
  const rest = stake === standing ? 0 : liabilityOf(state, game, bet, standing - stake);
  return liabilityOf(state, game, bet, standing) - rest;
}
