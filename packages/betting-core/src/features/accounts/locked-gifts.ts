// How much of a welcome gift must still be staked. It is summed from the ledger when somebody asks, so a bet pays nothing
// for it. Not part of snapshots or digest.

import type { BookState } from "../../state/book-state.ts";
import { CAUSE } from "../../base/codes.ts";

/** The `reference` of a welcome's ledger row, if that gift must be staked first. */
export const STAKE_FIRST = 1;
/** An answer that took more ledger rows than this is kept. */
const LOOKS_MAX = 32;

/** What was locked after one of an account's ledger rows. */
interface Known {
  readonly row: number;
  readonly locked: number;
}

export class LockedGifts {
  /** By account. */
  readonly #known = new Map<number, Known>();

  /** Amortized O(1). */
  lockedOf(state: BookState, account: number): number {
    const { accounts, ledger, bets, departures } = state;
    const oldest = oldestKnown(state, account);
    const cached = this.#known.get(account);
    const known = cached !== undefined && cached.row > oldest.row ? cached : oldest;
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

/** After the account's last archived row, or else after its welcome. */
function oldestKnown({ accounts, archive, ledger }: BookState, account: number): Known {
  const archived = archive.accounts.row.get(account);
  if (archived !== 0) return { row: archived, locked: archive.accounts.locked.get(account) };
  const row = accounts.opening.get(account);
  return { row, locked: ledger.reference.get(row) === STAKE_FIRST ? ledger.balance.get(row) : 0 };
}
