// Each game chooses a pricing strategy, but all share one test of risk (see kernel/games/risk.ts). A strategy sees
// stakes, promised payouts and odds, and no margins, balances or users. It has no state but the game's own sums.

import type { Pricing, PricingStrategyName } from "../base/values.ts";

/** What a strategy may look at: the part of a game that prices depend on. */
export interface Market {
  readonly text: {
    readonly pricing: Pricing;
    /** What the strategy opened each outcome with, by position. */
    readonly virtual: readonly number[];
    /** Sum of `virtual`. */
    readonly totalVirtual: number;
  };
  /** Stakes taken, by position. */
  readonly staked: readonly number[];
  /** Payouts promised, by position. */
  readonly liabilities: readonly number[];
  /** Sum of `staked`. */
  readonly totalStaked: number;
}

/** What is wrong with a field of the parameters. */
export interface PricingFault {
  readonly path: string;
  readonly message: string;
}

export interface PricingStrategy {
  readonly name: PricingStrategyName;
  /** A pool pays a dividend that is known at the close: its odds are indicative, and its promise is the stake. */
  readonly pool: boolean;
  /** What is wrong with the parameters, or undefined. */
  fault(pricing: Pricing, outcomes: number): PricingFault | undefined;
  /** What each outcome opens with, by position. */
  open(pricing: Pricing, outcomes: number): number[];
  /**
   * Prices the outcomes from the position `from` up to, but without, `to`. One call takes many outcomes, so that the
   * loop runs inside the strategy.
   *
   * @param odds receives what a stake of one minor unit gets, in ten-thousandths on the tick; 0 if it is not offered
   * @param caps holds each outcome's slack before the call, and its cap after it. The cap is the largest stake that has
   * odds, and whose profit, before rounding to the tick, is within the slack
   */
  price(market: Market, odds: number[], caps: number[], from: number, to: number): void;
  /**
   * Returns the odds of a whole stake, in ten-thousandths on the tick, or 0 if the strategy has none for it. They are
   * the shown odds, or less where the stake moves the price. A larger stake gets no better odds, except by the rounding
   * of cpmm: a ten-thousandth of a minor unit for each outcome.
   *
   * @param shown the outcome's odds as `price` gave them, not 0
   */
  oddsFor(market: Market, position: number, stake: number, shown: number): number;
}
