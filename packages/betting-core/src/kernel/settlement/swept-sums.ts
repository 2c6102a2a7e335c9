// Sums a settlement by account in one pass over the game's bets. That costs a tenth of walking each user's ledger.
// The sums are derived from the bets: they are not part of snapshots or the digest.

import type { KernelState } from "../state.ts";
import type { PendingSettlement } from "./pending-settlements.ts";
import { type AccountTotals, NO_TOTALS, type SettlementSums } from "./settlement-sums.ts";
import { gainOf, stakeCovered } from "./settlement.ts";

const [GAIN, RELEASED, NEWEST, PLACE, FIELDS] = [0, 1, 2, 3, 4];

export class SweptSums implements SettlementSums {
  /** A slot has an account's gain, its released stakes, and its newest bet that gets a row, with that bet's place. */
  readonly #sums: Float64Array;
  /** A small game gives slots only to its bettors, and slot 0 stays empty. In a large game, the slot is the account. */
  readonly #slots: Map<number, number> | undefined;
  /** The unprocessed bets from this place on are in the sums. */
  #from: number;

  /** @param accounts how many there are: those that are opened later have no bet in it */
  constructor(accounts: number, bets: number, isLarge: boolean) {
    this.#sums = new Float64Array(((isLarge ? accounts : Math.min(accounts, bets)) + 1) * FIELDS);
    this.#slots = isLarge ? undefined : new Map();
    this.#from = bets + 1;
  }

  /** O(1). */
  of(_state: KernelState, { done }: PendingSettlement, account: number): AccountTotals | undefined {
    if (this.#from > done + 1) return undefined;
    const sums = this.#sums;
    const at = this.#slotOf(account) * FIELDS;
    const place = sums[at + PLACE] ?? 0;
    if (place <= done) return NO_TOTALS;
    return {
      gain: sums[at + GAIN] as number,
      released: sums[at + RELEASED] as number,
      newest: sums[at + NEWEST] as number,
      place,
    };
  }

  /** Goes from the newest bet back to the processed ones. */
  sweep(state: KernelState, settlement: PendingSettlement, betsMax: number): number {
    const count = Math.max(0, Math.min(betsMax, this.#from - settlement.done - 1));
    for (let left = count; left > 0; left--) {
      const bet = state.order.betAt(settlement.game, --this.#from);
      this.#count(state, settlement, this.#from, bet, state.ownerOf(bet), 1);
    }
    return count;
  }

  turn(state: KernelState, settlement: PendingSettlement, place: number, bet: number, account: number): void {
    if (place >= this.#from) this.#count(state, settlement, place, bet, account, -1);
  }

  touch(accounts: Uint32Array, count: number): number {
    if (this.#slots !== undefined) return 0;
    let read = 0;
    for (let at = 0; at < count; at++) read += this.#sums[(accounts[at] as number) * FIELDS + RELEASED] ?? 0;
    return read;
  }

  #slotOf(account: number): number {
    return this.#slots === undefined ? account : (this.#slots.get(account) ?? 0);
  }

  #count(
    state: KernelState,
    settlement: PendingSettlement,
    place: number,
    bet: number,
    account: number,
    sign: 1 | -1,
  ): void {
    const { bets } = state;
    const { before, effects } = settlement;
    const effect = effects[bets.outcome.get(bet)];
    if (effect === undefined) return;
    const stake = stakeCovered(state, settlement, bet);
    const gain = gainOf(state, effect, bet, stake);
    if (gain === undefined) return;
    if (this.#slots?.has(account) === false) this.#slots.set(account, this.#slots.size + 1);
    const sums = this.#sums;
    const at = this.#slotOf(account) * FIELDS;
    sums[at + GAIN] = (sums[at + GAIN] as number) + sign * gain;
    if (before === null) sums[at + RELEASED] = (sums[at + RELEASED] as number) + sign * stake;
    if (place < (sums[at + PLACE] as number)) return;
    sums[at + NEWEST] = bet;
    sums[at + PLACE] = place;
  }
}
