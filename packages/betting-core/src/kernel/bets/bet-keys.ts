// Which key of a program placed a bet. A bet's row has room for seven bits, so it names a slot in its account's list.

import type { Hasher } from "../base/hash/hasher.ts";
import { RecordTable } from "../snapshot/record-table.ts";

/** Slots count from 1, and are used in turn. A bet that its owner placed in person has the slot 0. */
const SLOTS = 127;
/** A full list loses its oldest round of slots, so that the other entries keep theirs. */
const ENTRIES_MAX = 9 * SLOTS;

/** A key, and the bet from which on it has its slot. */
type Entry = readonly [keyId: number, firstBet: number];

/** Rows are accounts, and each list has the oldest entry first. */
export class BetKeys extends RecordTable<readonly Entry[]> {
  constructor(hasher: Hasher) {
    super(hasher, { tag: 49, section: 29, digestPart: "bets" });
  }

  /** Returns the key's slot for a new bet. A key that has no slot, or has lost it, gets the next one. */
  slotFor(account: number, keyId: number, bet: number): number {
    const entries = this.get(account) ?? [];
    const place = entries.findLastIndex(([id]) => id === keyId);
    if (place >= 0 && place >= entries.length - SLOTS) return (place % SLOTS) + 1;
    this.put(account, [...entries.slice(entries.length === ENTRIES_MAX ? SLOTS : 0), [keyId, bet]]);
    return (entries.length % SLOTS) + 1;
  }

  /** Returns the key that had the slot when the bet was placed. */
  keyIn(account: number, slot: number, bet: number): number | undefined {
    const isIt = ([, firstBet]: Entry, place: number) => place % SLOTS === slot - 1 && firstBet <= bet;
    return this.get(account)?.findLast(isIt)?.[0];
  }
}
