// How much of a welcome gift must still be staked. It is summed from the ledger when somebody asks, so a bet pays nothing
// for it. Not part of snapshots or digest.

import type { BookState } from "../state/book-state.ts";
import { CAUSE } from "../state/codes.ts";

/** The `reference` of a welcome's ledger row, if that gift must be staked first. */
export const STAKE_FIRST = 1;
/** An answer that took more ledger rows than this is kept. */
const LOOKS_MAX = 32;

export class LockedGifts {
  /** By account: what was locked after one of its ledger rows. */
  readonly #known = new Map<number, { readonly row: number; readonly locked: number }>();

  /** Amortized O(1). */
  lockedOf({ accounts, ledger, bets, departures }: BookState, account: number): number {
    const opening = accounts.opening.get(account);
    if (ledger.reference.get(opening) !== STAKE_FIRST) return 0;
    const known = this.#known.get(account) ?? { row: opening, locked: ledger.balance.get(opening) };
    const newest = accounts.lastPosting.get(account);
    let { locked } = known;
    let looks = 0;
    for (let row = newest; row > known.row && locked > 0; row = ledger.previous.get(row), looks++) {
      if (ledger.cause.get(row) !== CAUSE.stake) continue;
      const bet = ledger.reference.get(row);
      // A bet that replaces another one is the same stake again.
      if (departures.replaced(bet) === undefined) locked = Math.max(0, locked - bets.stake.get(bet));
    }
    if (looks > LOOKS_MAX) this.#known.set(account, { row: newest, locked });
    return locked;
  }
}
