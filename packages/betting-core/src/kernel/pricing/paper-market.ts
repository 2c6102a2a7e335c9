// A simulated game with stakes, odds and caps, but without a book or users. Use it to try a strategy.

import { payoutOf } from "../base/money.ts";
import { type MinorUnits, type Odds, trusted } from "../base/units.ts";
import type { Pricing } from "../base/values.ts";
import { slackOf } from "./slack.ts";
import { strategyNamed } from "./strategies.ts";
import type { Market, PricingStrategy } from "./strategy.ts";

/** A market on paper: bets change its odds as in the book, and nobody pays. */
export class PaperMarket implements Market {
  readonly text: Market["text"];
  readonly staked: number[];
  readonly liabilities: number[];
  /** What the smallest stake gets; 0 if the outcome is not offered. */
  readonly odds: number[];
  readonly caps: number[];
  totalStaked = 0;
  readonly strategy: PricingStrategy;
  readonly withdrawn: readonly number[];

  /**
   * @param pricing parameters in which the strategy finds no fault
   * @param withdrawn positions that cannot win any more: the market is that of the others, in their order
   */
  constructor(pricing: Pricing, outcomes: number, withdrawn: readonly number[] = []) {
    if (typeof pricing?.strategy !== "string" || !(outcomes >= 1))
      throw new TypeError("Give a whole pricing, such as DEFAULT_PRICING, and the number of outcomes.");
    this.strategy = strategyNamed(pricing.strategy);
    this.withdrawn = withdrawn;
    const virtual = this.strategy
      .open(pricing, outcomes)
      .filter((_, position) => !withdrawn.includes(position));
    this.text = { pricing, virtual, totalVirtual: virtual.reduce((sum, stake) => sum + stake, 0) };
    this.staked = virtual.map(() => 0);
    this.liabilities = virtual.map(() => 0);
    this.odds = virtual.map(() => 0);
    this.caps = virtual.map(() => 0);
    this.#price();
  }

  /**
   * A market with the given stakes and liabilities, under any pricing.
   *
   * @param positions what was staked on each outcome that is left, and what is promised if it wins; minor units
   */
  static holding(
    pricing: Pricing,
    positions: readonly { readonly staked: number; readonly liability: number }[],
    withdrawn: readonly number[] = [],
  ): PaperMarket {
    const market = new PaperMarket(pricing, positions.length + withdrawn.length, withdrawn);
    for (const [position, { staked, liability }] of positions.entries()) {
      market.staked[position] = staked;
      market.liabilities[position] = liability;
      market.totalStaked += staked;
    }
    market.#price();
    return market;
  }

  /** An independent copy. */
  copy(): PaperMarket {
    const positions = this.staked.map((staked, position) => ({
      staked,
      liability: this.liabilities[position] as number,
    }));
    return PaperMarket.holding(this.text.pricing, positions, this.withdrawn);
  }

  /** What the stake would get now; 0 if it would not be taken. */
  oddsFor(position: number, stake: number): number {
    const shown = this.odds[position] as number;
    if (shown === 0 || stake < 1 || stake > (this.caps[position] as number)) return 0;
    return this.strategy.oddsFor(this, position, stake, shown);
  }

  /** Places the bet. @returns its payout, 0 if it is not taken */
  bet(position: number, stake: number): number {
    const odds = this.oddsFor(position, stake);
    if (odds === 0) return 0;
    const payout = payoutOf(trusted<MinorUnits>(stake), trusted<Odds>(odds));
    if (payout <= stake) return 0;
    this.staked[position] = (this.staked[position] as number) + stake;
    this.totalStaked += stake;
    const promise = this.strategy.pool ? stake : payout;
    this.liabilities[position] = (this.liabilities[position] as number) + promise;
    this.#price();
    return payout;
  }

  #price(): void {
    for (let position = 0; position < this.caps.length; position++) {
      const liability = this.liabilities[position] as number;
      this.caps[position] = slackOf(this.totalStaked, this.text.pricing.margin, liability);
    }
    this.strategy.price(this, this.odds, this.caps, 0, this.caps.length);
  }
}
