// A stored book upgrades itself: at once to the version that the previous release runs too, and to the newest after a week
// in which to go back. The end of that week is a record in the book, which the previous release stores without reading it.

import type { Command } from "../all-features/commands.ts";
import type { Book } from "../book.ts";
import type { ClusterRecord } from "../features/cluster-settings/records-table.ts";
import { SYSTEM } from "../kernel/base/units.ts";
import { BOOK_VERSION, PREVIOUS_BOOK_VERSION, UPGRADE_DELAY_MS } from "../kernel/base/versions.ts";
import { readClock } from "./book-clock.ts";
import { steadyClock } from "./times.ts";
import { KEEPS_VERSION, TICK, type Transaction } from "./transaction.ts";

const RECORD = `bookmaker-upgrade-to-${BOOK_VERSION}`;
/** The two clocks of a process drift apart by less than this, which is no jump. */
const DRIFT_MS_MAX = 60_000;

/** Each method takes `lastOlderWrite`, the index of the newest entry that may be an older program's. */
export class UpgradeWeek {
  readonly #clock: () => unknown;
  readonly #versionMax: number;
  /** By the steady clock, so that a jump of the wall clock cannot bring the end closer. */
  #earliestEnd = Number.NEGATIVE_INFINITY;

  /** @param options the book does not go beyond `version` by itself */
  constructor(options: { readonly clock: () => unknown; readonly version: number | undefined }) {
    this.#clock = options.clock;
    this.#versionMax = options.version ?? BOOK_VERSION;
  }

  isRunning({ version }: Book): boolean {
    return version === PREVIOUS_BOOK_VERSION && this.#versionMax === BOOK_VERSION;
  }

  /** The version that the book should have now, if that is above its own. */
  dueVersion(book: Book, lastOlderWrite: number = book.index): number | undefined {
    const isOver = this.isRunning(book) && this.#end(book, lastOlderWrite).isOver;
    const version = isOver ? BOOK_VERSION : Math.min(PREVIOUS_BOOK_VERSION, this.#versionMax);
    return version > book.version ? version : undefined;
  }

  /**
   * What follows a write: an upgrade that is due, or the record of the week's end.
   *
   * @param signs whether an unchanged record is written too, so that any later entry is known to be an older program's
   */
  afterWrite(book: Book, lastOlderWrite: number, signs: boolean): Transaction | undefined {
    const version = this.dueVersion(book, lastOlderWrite);
    if (version === BOOK_VERSION) return transactionOf(version, TICK, putEnd(book, ""));
    if (version !== undefined) return transactionOf(version, TICK);
    if (!this.isRunning(book)) return undefined;
    const [end, record] = [String(this.#end(book, lastOlderWrite).end), recordIn(book)];
    const isCurrent = record?.text === end && record.index >= lastOlderWrite;
    return isCurrent && !signs ? undefined : transactionOf(KEEPS_VERSION, putEnd(book, end));
  }

  #end(book: Book, lastOlderWrite: number): { readonly end: number; readonly isOver: boolean } {
    const [now, steady, record] = [readClock(this.#clock), steadyClock(), recordIn(book)];
    const hasBegun = record !== undefined && record.index >= lastOlderWrite;
    const stored = hasBegun ? Number(record.text) : Math.max(now, book.at) + UPGRADE_DELAY_MS;
    const earliest = Math.ceil(now + this.#earliestEnd - steady);
    const end = earliest > stored + DRIFT_MS_MAX ? earliest : stored;
    this.#earliestEnd = Math.max(this.#earliestEnd, steady + Math.min(end - now, UPGRADE_DELAY_MS));
    return { end, isOver: end <= now };
  }
}

/** A restored book begins its week again. @returns undefined if it has none */
export function forgetWeek(book: Book): Transaction | undefined {
  return recordIn(book) && transactionOf(KEEPS_VERSION, putEnd(book, ""));
}

function recordIn(book: Book): ClusterRecord | undefined {
  return book.clusterRecords().find(({ name }) => name === RECORD);
}

/** An empty text removes the record. */
function putEnd(book: Book, text: string): Command {
  // A record under another cluster's name would drop those that the book has.
  const cluster = book.clusterRecords()[0]?.cluster ?? "bookmaker";
  const ifIndex = recordIn(book)?.index ?? 0;
  return { type: "putRecord", actor: SYSTEM, cluster, name: RECORD, ifIndex, text };
}

function transactionOf(version: number, ...commands: Command[]): Transaction {
  return { version, ticksFirst: false, starts: undefined, commands };
}
