// Sums a settlement by account in one pass over the game's bets. That costs a tenth of walking each user's ledger.
// Derived from the bets: not part of snapshots or digest.

import type { BookState } from "../book-state.ts";
import type { PendingSettlement } from "./pending-settlements.ts";
import { type AccountTotals, NO_TOTALS, type SettlementSums } from "./settlement-sums.ts";
import { covers, gainOf } from "./settlement.ts";

const [GAIN, RELEASED, NEWEST, FIELDS] = [0, 1, 2, 3];

export class SweptSums implements SettlementSums {
  /** Each account has three numbers here: its gain, its released stakes, and its newest bet that gets a row (or 0). */
  readonly #sums: Float64Array;
  /** The unprocessed bets from this place on are in the sums. */
  #from: number;

  /** @param accounts how many exist now. An account that is opened later has no bet in this settlement */
  constructor(accounts: number, bets: number) {
    this.#sums = new Float64Array((accounts + 1) * FIELDS);
    this.#from = bets + 1;
  }

  /** Takes O(1). */
  of({ order }: BookState, { game, done }: PendingSettlement, account: number): AccountTotals | undefined {
    if (this.#from > done + 1) return undefined;
    const [gain = 0, released = 0, newest = 0] = this.#sums.subarray(
      account * FIELDS,
      (account + 1) * FIELDS,
    );
    return newest < order.betAt(game, done + 1) ? NO_TOTALS : { gain, released, newest };
  }

  /** Adds bets from the newest backwards, until it meets those that are processed already. */
  sweep(state: BookState, settlement: PendingSettlement, betsMax: number): void {
    const end = Math.max(settlement.done + 1, this.#from - betsMax);
    while (this.#from > end) {
      const bet = state.order.betAt(settlement.game, --this.#from);
      this.#count(state, settlement, bet, state.ownerOf(bet), 1);
    }
  }

  turn(state: BookState, settlement: PendingSettlement, place: number, bet: number, account: number): void {
    if (place >= this.#from) this.#count(state, settlement, bet, account, -1);
  }

  touch(accounts: Uint32Array, count: number): number {
    let read = 0;
    for (let at = 0; at < count; at++) read += this.#sums[(accounts[at] as number) * FIELDS + RELEASED] ?? 0;
    return read;
  }

  #count(state: BookState, settlement: PendingSettlement, bet: number, account: number, sign: 1 | -1): void {
    const { bets } = state;
    const { before, effects } = settlement;
    const effect = effects[bets.outcome.get(bet)];
    if (effect === undefined || !covers(state, settlement, bet)) return;
    const gain = gainOf(state, effect, bet);
    if (gain === undefined) return;
    const sums = this.#sums;
    const at = account * FIELDS;
    sums[at + GAIN] = (sums[at + GAIN] as number) + sign * gain;
    if (before === null) sums[at + RELEASED] = (sums[at + RELEASED] as number) + sign * bets.stake.get(bet);
    sums[at + NEWEST] = Math.max(sums[at + NEWEST] as number, bet);
  }
}
