// Sums a settlement by account in one pass over the game's bets. That costs a tenth of walking each user's ledger.
// Derived from the bets: not part of snapshots or digest.

import type { BookState } from "../state/book-state.ts";
import type { PendingSettlement } from "./pending-settlements.ts";
import { type Brought, NOTHING_BROUGHT, type SettlementSums } from "./settlement-sums.ts";
import { covers, gainOf } from "./settlement.ts";

export class SweptSums implements SettlementSums {
  /** By account. */
  readonly #gain: Float64Array;
  readonly #released: Float64Array;
  /** The account's newest bet that gets a row; 0 for none. */
  readonly #newest: Float64Array;
  /** The unprocessed bets from this place on are in the sums. */
  #from: number;

  /** @param accounts how many there are: those that are opened later have no bet in it */
  constructor(accounts: number, bets: number) {
    this.#gain = new Float64Array(accounts + 1);
    this.#released = new Float64Array(accounts + 1);
    this.#newest = new Float64Array(accounts + 1);
    this.#from = bets + 1;
  }

  /** O(1). */
  of({ order }: BookState, { game, done }: PendingSettlement, account: number): Brought | undefined {
    if (this.#from > done + 1) return undefined;
    const newest = this.#newest[account] ?? 0;
    if (newest < order.betAt(game, done + 1)) return NOTHING_BROUGHT;
    return { gain: this.#gain[account] as number, released: this.#released[account] as number, newest };
  }

  /** Goes from the newest bet back to the processed ones. */
  sweep(state: BookState, settlement: PendingSettlement, betsMax: number): void {
    const end = Math.max(settlement.done + 1, this.#from - betsMax);
    while (this.#from > end) {
      const bet = state.order.betAt(settlement.game, --this.#from);
      const account = state.ownerOf(bet);
      if (this.#count(state, settlement, bet, account, 1) && this.#newest[account] === 0) {
        this.#newest[account] = bet;
      }
    }
  }

  turn(state: BookState, settlement: PendingSettlement, place: number, bet: number, account: number): void {
    if (place >= this.#from) this.#count(state, settlement, bet, account, -1);
  }

  /** @returns whether the bet gets a row */
  #count(
    state: BookState,
    settlement: PendingSettlement,
    bet: number,
    account: number,
    sign: 1 | -1,
  ): boolean {
    const { bets } = state;
    const { before, effects } = settlement;
    const effect = effects[bets.outcome.get(bet)];
    if (effect === undefined || !covers(state, settlement, bet)) return false;
    const stake = bets.stake.get(bet);
    const gain = gainOf(state, effect, bet);
    if (gain === undefined) return false;
    this.#gain[account] = (this.#gain[account] as number) + sign * gain;
    if (before === null) this.#released[account] = (this.#released[account] as number) + sign * stake;
    return true;
  }
}
