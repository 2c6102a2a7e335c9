// Bets in play that wait for their decision, oldest first.

import type { NumberedBet } from "../../features/bets/numbered-bet.ts";
import { DigestSum } from "../../base/hash/digest-sum.ts";
import type { Hasher } from "../../base/hash/hasher.ts";
import type { UnixMillis } from "../../base/units.ts";
import { Deadlines } from "./deadlines.ts";
import { NONE } from "./game-record.ts";
import { TAG } from "../../base/tags.ts";

/** The bet in numbers, and when it came in and is decided. */
export interface WaitingRecord extends Omit<NumberedBet, "type" | "source" | "hasKey"> {
  /** Log index of the entry that brought it. It names the record. */
  readonly index: number;
  readonly decideAt: UnixMillis;
}

export class WaitingTable {
  readonly digest = new DigestSum();
  readonly #records = new Map<number, WaitingRecord>();
  readonly #deadlines = new Deadlines((index) => this.#records.get(index)?.decideAt ?? NONE);
  readonly #hasher: Hasher;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
  }

  get(index: number): WaitingRecord | undefined {
    return this.#records.get(index);
  }

  all(): Iterable<WaitingRecord> {
    return this.#records.values();
  }

  hasDue(at: number): boolean {
    return this.#deadlines.due(at) !== 0;
  }

  add(record: WaitingRecord): void {
    this.#records.set(record.index, record);
    this.#deadlines.watch(record.index);
    this.digest.add(this.#hash(record));
  }

  /** Removes and returns the oldest bets whose time has come. */
  takeDue(at: number, countMax: number): WaitingRecord[] {
    const due: WaitingRecord[] = [];
    for (const record of this.all()) {
      if (due.length === countMax || !this.hasDue(at)) break;
      if (record.decideAt > at) continue;
      this.#records.delete(record.index);
      this.digest.remove(this.#hash(record));
      due.push(record);
    }
    return due;
  }

  rehash(): void {
    this.digest.reset();
    for (const record of this.all()) this.digest.add(this.#hash(record));
  }

  #hash(record: WaitingRecord): Hasher {
    return this.#hasher.start(TAG.waitingBet).text(JSON.stringify(record)).finish();
  }
}
