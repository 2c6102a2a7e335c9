// Where the odds follow the stakes, the price of a cash-out is the bet's payout less the cost of its hedge. The hedge is
// a bet on each other outcome that pays the same amount, so the payout is certain and can be paid now. Books before
// version 4 price quoted markets this way too.
//
// The book would accept each hedge bet at the current odds. So a cash-out wins nothing that plain bets could not win.
// Pricing by the bet's own odds would be unsafe: the bet shortens them, and could be sold at a profit at once.
// A cap at the stake would not help: a large bet lengthens the odds of the other side, so a bettor could take those,
// and then get the large stake back.
//
// The market makers allow no sure win even without a commission. So their hedge pays none, and the house takes one cut
// off the price. Otherwise a cash-out would cost more with every further outcome.
//
// Pricing at the odds without the bet would give everybody else a free option. Removing the bet from the sums would
// make the market's next move free. Real hedging bets would need many ledger rows, and hold money until the result.

import { payoutOf } from "../../kernel/base/money.ts";
import { mulDivCeil } from "../../kernel/base/numbers/mul-div.ts";
import { BASIS_POINTS, type MinorUnits, type Odds, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { PricingStrategy } from "../../kernel/pricing/strategy.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { reachOf } from "../../kernel/games/margin.ts";
import { oddsFor, positionsLeft, priceOf, strategyOf } from "../../kernel/games/market-prices.ts";
import { liabilityOf } from "../../kernel/settlement/payout-rule.ts";
import type { CashOutRecord } from "../../kernel/bets/departures-table.ts";
import { copyGame, type GameRecord, isDecided, placesIn } from "../../kernel/games/game-record.ts";
import { saleCutOf } from "./rules.ts";
import type { StakeOfBet } from "./sale-offer.ts";
import { pushBpAtMost } from "./worth.ts";

const MARKET_MAKERS: ReadonlySet<string> = new Set(["lmsr", "cpmm"]);
/** Rounding the odds down to a tick would be a second commission. */
const AT_COST = { commissionBp: 0, tick: 1 };

/**
 * Returns the price of a bet, and its hedge. It has none in a pool, with several places, on a decided outcome, if a hedge bet would be
 * refused, or if the price would be 0.
 */
export function hedgeOf(
  state: BookState,
  game: GameRecord,
  { bet, stake }: StakeOfBet,
  at: number,
): CashOutRecord | undefined {
  const { bets } = state;
  const strategy = strategyOf(game);
  if (strategy.pool || placesIn(game) > 1) return undefined;
  const own = bets.outcome.get(bet);
  if (isDecided(game, own)) return undefined;
  const payout = liabilityOf(state, game, bet, stake);
  const reach = reachOf(state, game);
  const market = copyGame(game, game.generation);
  const hasOneCut = state.version >= SINCE.oneCut && MARKET_MAKERS.has(strategy.name);
  if (hasOneCut) market.text = { ...game.text, pricing: { ...game.text.pricing, ...AT_COST } };
  const stakes = game.staked.map(() => 0);
  let price = payout;
  for (const position of positionsLeft(game)) {
    if (position === own) continue;
    const needed = stakeFor(market, strategy, position, payout, reach);
    if (needed === undefined || needed >= price) return undefined;
    price -= needed;
    stakes[position] = needed;
    market.staked[position] = (market.staked[position] as number) + needed;
    market.liabilities[position] = (market.liabilities[position] as number) + payout;
    market.totalStaked += needed;
  }
  let cut = hasOneCut ? mulDivCeil(price, saleCutOf(state), BASIS_POINTS) : 0;
  // If stakes go back, an unsold bet gains nothing. So the gain of a sale is cut by the chance of that.
  // On a site, one person can move the odds under a second id, whose stake a void returns. So the house keeps all of the
  // gain there. Undoing the sale instead would only leave a debt on an id that can be abandoned.
  const keptBp = state.rules?.site === undefined ? pushBpAtMost(state, game, at) : BASIS_POINTS;
  cut += mulDivCeil(Math.max(0, price - cut - stake), keptBp, BASIS_POINTS);
  if (cut === price) return undefined;
  const last = stakes.findLastIndex((needed) => needed > 0);
  stakes[last] = (stakes[last] as number) + cut;
  return { price: price - cut, hedge: stakes };
}

/** The smallest stake that gives this payout; undefined if the cap pays less. */
function stakeFor(
  market: GameRecord,
  strategy: PricingStrategy,
  position: number,
  payout: number,
  reach: number,
): number | undefined {
  const { odds: shown, cap } = priceOf(market, strategy, position, reach);
  const pays = (stake: number): boolean => {
    const odds = oddsFor(market, strategy, position, stake, shown);
    return odds > 0 && payoutOf(trusted<MinorUnits>(stake), trusted<Odds>(odds)) >= payout;
  };
  let low = 1;
  let high = cap;
  if (shown === 0 || high < 1 || !pays(high)) return undefined;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (pays(middle)) high = middle;
    else low = middle + 1;
  }
  return high;
}
