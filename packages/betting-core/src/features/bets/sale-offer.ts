// What the house pays for a single bet. At quoted odds that is the bet's worth, less the cut. Where the odds follow the
// stakes, they are no chances, and the price comes from a hedge.

import { SINCE } from "../../base/versions.ts";
import type { BookState } from "../../state/book-state.ts";
import { countSold } from "../../state/payouts/change-sums.ts";
import { reachOf } from "../../state/payouts/margin.ts";
import { liabilityOf } from "../../state/payouts/payout-rule.ts";
import { excessOf } from "../../state/payouts/risk.ts";
import { cashOutGainOf } from "../../state/payouts/standing.ts";
import type { CashOutRecord } from "../../state/tables/departures-table.ts";
import { copyGame, type GameRecord, unsettledGainOf } from "../../state/tables/game-record.ts";
import { saleCutOf } from "../house/rules.ts";
import { hedgeOf } from "./hedge.ts";
import { priceAfterCut, worthOf } from "./worth.ts";

/**
 * Returns the sale of a standing bet at that time. There is none without a price, or if the game could then lose more
 * than its limit.
 *
 * @param gainMax see `CashOut`
 */
export function saleOffer(
  state: BookState,
  game: GameRecord,
  bet: number,
  at: number,
  gainMax = Number.POSITIVE_INFINITY,
): CashOutRecord | undefined {
  const byWorth = state.version >= SINCE.salesByWorth && game.text.pricing.strategy === "quoted";
  const sale = byWorth ? saleByWorth(state, game, bet, at) : hedgeOf(state, game, bet, at);
  if (sale === undefined) return undefined;
  const after = copyGame(game, game.generation);
  countSold(state, after, bet, sale);
  const reach = reachOf(state, game);
  // Each bet of a hedge has passed the risk test by itself.
  if (byWorth && excessOf(game, after, reach) > 0) return undefined;
  // The risk test does not cover refunds. If all stakes go back, the margin must cover the gains of all sales.
  if (reach + cashOutGainOf(after) < 0) return undefined;
  const gains = state.games.unsettledGains - unsettledGainOf(game) + unsettledGainOf(after);
  return sale.price > state.bets.stake.get(bet) && gains > gainMax ? undefined : sale;
}

function saleByWorth(state: BookState, game: GameRecord, bet: number, at: number): CashOutRecord | undefined {
  const stake = state.bets.stake.get(bet);
  const ifWon = [BigInt(liabilityOf(state, game, bet)), BigInt(stake)] as const;
  const worth = worthOf(state, game, state.bets.outcome.get(bet), ifWon, at);
  const price = worth === undefined ? 0 : priceAfterCut(stake, worth, saleCutOf(state));
  return price === 0 ? undefined : { price, hedge: game.staked.map(() => 0) };
}
