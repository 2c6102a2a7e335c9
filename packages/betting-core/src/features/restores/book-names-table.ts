// The ids that the book has had. The first row is its first id, and each later row is a restore.

import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import { RecordTable } from "../../kernel/snapshot/record-table.ts";

/** Something that the old book did after the entry at which a restore stopped. */
export interface Dropped {
  readonly kind: "exclusion" | "limits" | "result";
  readonly at: UnixMillis;
  /** The id of a customer, the ref of a fixture, or the number of a game. */
  readonly subject: string;
  readonly detail: string;
}

/** A restore, or a recovery from a lost majority. */
export interface RestoreView {
  /** The book has had this `Book-Id` since. */
  readonly bookId: string;
  /** The entry that noted the restore. */
  readonly index: number;
  /** The book does not know what happened between these two times. */
  readonly lacksFrom: UnixMillis;
  readonly lacksUntil: UnixMillis;
  /** So many fixtures, and games without a fixture, were suspended for it. */
  readonly suspended: number;
  /** These are the first of `droppedCount`. */
  readonly dropped: readonly Dropped[];
  readonly droppedCount: number;
  /** When the book was compared with the provider. It is null until then. */
  readonly comparedAt: UnixMillis | null;
}

export interface BookName {
  readonly bookId: string;
  readonly index: number;
  /** The payments up to this one belong to earlier ids. */
  readonly payments: number;
  readonly restore?: Omit<RestoreView, "bookId" | "index">;
}

export class BookNamesTable extends RecordTable<BookName> {
  constructor(hasher: Hasher) {
    super(hasher, { tag: 100, section: 80, digestPart: "ledger" });
  }

  get present(): BookName | undefined {
    return this.count === 0 ? undefined : this.get(this.count);
  }

  /** A comparison ends all restores before it, so the last one decides. */
  get isUncompared(): boolean {
    return this.present?.restore?.comparedAt === null;
  }

  /** The first id also covers the payments from before version 4. */
  begin(bookId: string, index: number): void {
    this.put(1, { bookId, index, payments: 0 });
  }

  /** The id that the book had when it made this payment. */
  bookIdOf(payment: number): string | undefined {
    return [...this.entries()].findLast(([, name]) => name.payments < payment)?.[1].bookId;
  }

  restores(): RestoreView[] {
    return [...this.entries()].flatMap(([, { bookId, index, restore }]) =>
      restore === undefined ? [] : [{ bookId, index, ...restore }],
    );
  }
}
