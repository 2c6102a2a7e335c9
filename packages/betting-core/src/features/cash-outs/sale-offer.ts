// What the house pays for a single bet. At quoted odds that is the bet's worth, less the cut. Where the odds follow the
// stakes, they are no chances, and the price comes from a hedge, or on a question from its cost function.

import type { BookState } from "../../all-features/book-state.ts";
import { mulDiv } from "../../kernel/base/numbers/mul-div.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { cashOutsIn, type Move, type SingleCashOut } from "../../kernel/bets/bet-history.ts";
import type { CashOutRecord } from "../../kernel/bets/departures-table.ts";
import { type GameRecord, hasPositions, unsettledGainOf } from "../../kernel/games/game-record.ts";
import { reachOf } from "../../kernel/games/margin.ts";
import { excessOf } from "../../kernel/games/risk.ts";
import { cashOutGainOf, standingStakeOf } from "../../kernel/games/standing.ts";
import { gameAfterMoves } from "../../kernel/settlement/change-sums.ts";
import { liabilityOf } from "../../kernel/settlement/payout-rule.ts";
import { priceAfterCut } from "../due/lines.ts";
import type { KeptPrice } from "../in-play/waiting-table.ts";
import { hedgeOf } from "./hedge.ts";
import { payoutSold, priceOfPayout } from "./price-of-payout.ts";
import { saleCutOf } from "./rules.ts";
import { worthOf } from "./worth.ts";

/** So much of a bet's stake. */
export interface StakeOfBet {
  readonly bet: number;
  readonly stake: number;
  readonly kept?: KeptPrice | undefined;
}

/** The move that a new cash-out makes. */
export type SaleMove = Move & { readonly cashOut: SingleCashOut };

/**
 * Returns the sale of a standing bet at that time. There is none without a price, or if the game could then lose more
 * than its limit.
 *
 * @param gainMax see `CashOut`
 */
export function saleOffer(
  state: BookState,
  game: GameRecord,
  sold: StakeOfBet,
  at: number,
  gainMax = Number.POSITIVE_INFINITY,
): SaleMove | undefined {
  const byWorth = state.version >= SINCE.salesByWorth && game.text.pricing.strategy === "quoted";
  const sale = (byWorth ? saleByWorth : hasPositions(game) ? saleByCost : hedgeOf)(state, game, sold, at);
  if (sale === undefined) return undefined;
  const move = saleMove(state, sold, sale, at);
  const after = gameAfterMoves(state, game, [move]);
  const reach = reachOf(state, game);
  // Each bet of a hedge has passed the risk test by itself.
  if (byWorth && excessOf(game, after, reach) > 0) return undefined;
  // The risk test does not cover refunds. If all stakes go back, the margin must cover the gains of all sales.
  // On a question, the sales are undone then.
  if (!game.text.isQuestion && reach + cashOutGainOf(after) < 0) return undefined;
  const gains = state.games.unsettledGains - unsettledGainOf(game) + unsettledGainOf(after);
  return sale.price > sold.stake && gains > gainMax ? undefined : move;
}

export function saleMove(
  state: BookState,
  { bet, stake }: StakeOfBet,
  sale: CashOutRecord,
  at: number,
): SaleMove {
  const before = standingStakeOf(state, bet);
  const number = cashOutsIn(state.departures.historyOf(bet), state.bets.stake.get(bet)).length;
  const { price, hedge } = sale;
  const cashOut = { price, hedge, number, at, index: state.index, stake, isPosted: false };
  return { bet, before, after: before - stake, cashOut };
}

/** These odds do not depend on the stakes of a hedge, so it has none. */
function saleByCost(state: BookState, game: GameRecord, { bet, stake }: StakeOfBet): CashOutRecord {
  const payout = payoutSold(state, game, bet, standingStakeOf(state, bet), stake);
  const price = priceOfPayout(state, game, state.bets.outcome.get(bet), payout);
  return { price, hedge: game.staked.map(() => 0) };
}

function saleByWorth(
  state: BookState,
  game: GameRecord,
  sold: StakeOfBet,
  at: number,
): CashOutRecord | undefined {
  const { stake, kept } = sold;
  // An earlier cash-out may have sold a part of the stake during the wait.
  const price = kept === undefined ? priceNow(state, game, sold, at) : mulDiv(kept.price, stake, kept.stake);
  return price === 0 ? undefined : { price, hedge: game.staked.map(() => 0) };
}

function priceNow(state: BookState, game: GameRecord, { bet, stake }: StakeOfBet, at: number): number {
  const ifWon = [BigInt(liabilityOf(state, game, bet, stake)), BigInt(stake)] as const;
  const worth = worthOf(state, game, state.bets.outcome.get(bet), ifWon, at);
  return worth === undefined ? 0 : priceAfterCut(stake, worth, saleCutOf(state));
}
