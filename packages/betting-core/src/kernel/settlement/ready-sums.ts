// Reads what a settlement pays to each account from sums that grew while the bets came in. Settlements of one game can
// share the sums, because each closes other outcomes.

import { InvariantError } from "../base/errors.ts";
import type { GameSums } from "../large-games/bettor-sums.ts";
import type { KernelState } from "../state.ts";
import { ownBetsOn } from "./own-bets.ts";
import type { PendingSettlement } from "./pending-settlements.ts";
import { type AccountTotals, NO_TOTALS, type SettlementSums } from "./settlement-sums.ts";
import { type Effect, type Settlement, stakeCovered } from "./settlement.ts";

export class ReadySums implements SettlementSums {
  readonly #sums: GameSums;

  /**
   * Returns undefined if the game has no sums, as in a resettlement, or if each payout is rounded by itself, as in a
   * dead heat.
   */
  static for(
    { bettorSums }: KernelState,
    { game }: Settlement,
    effects: readonly (Effect | undefined)[],
  ): ReadySums | undefined {
    const sums = effects.every(isSummed) ? bettorSums.of(game) : undefined;
    return sums === undefined ? undefined : new ReadySums(sums);
  }

  private constructor(sums: GameSums) {
    this.#sums = sums;
  }

  /** Takes O(outcomes), plus the search for the account's newest bet that the settlement closes. */
  of(state: KernelState, settlement: PendingSettlement, account: number): AccountTotals {
    let gain = 0;
    let released = 0;
    for (const [position, effect] of settlement.effects.entries()) {
      if (effect === undefined) continue;
      const stake = this.#sums.stakeOn(account, position);
      released += stake;
      if (effect.after.pays === "stake") gain += stake;
      else if (effect.after.pays === "agreed") gain += this.#sums.agreedOn(account, position);
    }
    // Stakes are positive, so 0 means that the settlement closes no bet of this account.
    if (released === 0) return NO_TOTALS;
    return { gain, released, newest: newestClosed(state, settlement, account, this.#sums.newestOf(account)) };
  }

  /** These sums already include every bet. */
  sweep(): number {
    return 0;
  }

  turn(
    { bets, bettorSums }: KernelState,
    { effects, index }: PendingSettlement,
    _place: number,
    bet: number,
  ): void {
    if (effects[bets.outcome.get(bet)] !== undefined) bettorSums.take(this.#sums, bet, -1, index);
  }
}

/** Whether the sums give the exact payout under this effect. */
function isSummed(effect: Effect | undefined): boolean {
  if (effect === undefined) return true;
  const { pays } = effect.after;
  return pays === "nothing" || pays === "stake" || pays === "agreed";
}

/** The account's newest bet that the settlement closes. There must be one. */
function newestClosed(
  state: KernelState,
  settlement: PendingSettlement,
  account: number,
  newest: number,
): number {
  const { bets, order } = state;
  const { game, effects } = settlement;
  for (const bet of ownBetsOn(state, account, game, order.firstOf(game), bets.posting.get(newest))) {
    if (effects[bets.outcome.get(bet)] !== undefined && stakeCovered(state, settlement, bet) > 0) return bet;
  }
  throw new InvariantError(`game ${game} has stakes in its sums, and none of their bets`);
}
