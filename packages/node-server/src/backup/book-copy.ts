// The layout of a continuous backup. Every object is encrypted, written once, and named so that names sort by age:
//
//   books/ID.age                                   the cluster's id and the receipt key
//   ID/snapshots/INDEX-TIME-FORGOTTEN.age          a backup file, as `quorumbook backup` writes it
//   ID/log/HOUR/LAST-FIRST-TIME.age                committed entries (entries-codec.ts); TIME is that of the last
//   ID/accounts/TIME.age                           a whole copy of auth-server's accounts
//   ID/account-changes/TIME-BATCH.age              their changes up to that batch of its journal
//   archive/NAME.age                               the archive's files, which all books share
//
// ID is the `Book-Id`, so no book can replace the objects of another. succession/notes.ts adds a few plain objects a book.
import { fileNameOf, type SegmentName } from "../segments/segment-file.ts";
import type { Place } from "./places/port.ts";

/** What a restore needs besides the book and the accounts. */
export interface BookKeys {
  readonly clusterId: string;
  /** This text is a file for QUORUMBOOK_RECEIPT_KEY. */
  readonly receiptKey: string;
}

export interface StoredSnapshot {
  readonly name: string;
  readonly index: number;
  readonly at: number;
  /** This many segments of the archive had been deleted for good. */
  readonly forgotten: number;
}

export interface StoredEntries {
  readonly name: string;
  readonly first: number;
  readonly last: number;
  /** This is the time of the last entry. */
  readonly at: number;
}

export interface Position {
  readonly index: number;
  readonly at: number;
}

/** The entries that continue a snapshot without a hole: the last one, and the objects that they are in. */
export interface Chain extends Position {
  readonly objects: number;
  /** The time of the first object, if there is one. */
  readonly firstAt: number | undefined;
}

export interface StoredAccounts {
  readonly name: string;
  readonly at: number;
}

/** Every book starts from this position. */
export const NO_SNAPSHOT = { index: 0, at: 0 } as const;

/** `endNear` looks back so far. The first step suits a slow book, and the second a busy one. */
const NEAR_ENTRIES = [500, 50_000];
const NEAR_MS = 60_000;

/** One book's objects in a place. Names that do not fit the layout are other programs' files, and are ignored. */
export class BookCopy {
  readonly place: Place;
  readonly id: string;

  constructor(place: Place, id: string) {
    this.place = place;
    this.id = id;
  }

  static async allIn(place: Place): Promise<BookCopy[]> {
    const names = await Array.fromAsync(place.list("books/"));
    return names
      .filter((name) => /^[0-9a-f]{16}\.age$/.test(name))
      .map((name) => new BookCopy(place, name.slice(0, 16)));
  }

  get keysName(): string {
    return `books/${this.id}.age`;
  }

  snapshotName({ index, at, forgotten }: Omit<StoredSnapshot, "name">): string {
    return `${this.id}/snapshots/${digits(index)}-${at}-${forgotten}.age`;
  }

  entriesName(first: number, last: Position): string {
    return `${this.id}/log/${hourOf(last.at)}/${digits(last.index)}-${first}-${last.at}.age`;
  }

  accountsName(at: number): string {
    return `${this.id}/accounts/${digits(at)}.age`;
  }

  accountChangesName(at: number, upTo: number): string {
    return `${this.id}/account-changes/${digits(at)}-${upTo}.age`;
  }

  /** Like all lists here, this one has the oldest object first. */
  async snapshots(): Promise<StoredSnapshot[]> {
    const found = await Array.fromAsync(this.#numbers("snapshots", /^(\d{16})-(\d+)-(\d+)\.age$/));
    return found.map(([name, index = 0, at = 0, forgotten = 0]) => ({ name, index, at, forgotten }));
  }

  async accounts(): Promise<StoredAccounts[]> {
    return (await Array.fromAsync(this.#numbers("accounts", /^(\d{16})\.age$/))).map(([name, at = 0]) => ({
      name,
      at,
    }));
  }

  /** Lists the changes of the accounts that were stored from this time on. */
  async *accountChanges(from = 0): AsyncGenerator<StoredAccounts> {
    for await (const [name, at = 0] of this.#numbers("account-changes", /^(\d{16})-\d+\.age$/, digits(from)))
      yield { name, at };
  }

  /** Lists the objects that have entries after this one. Two leaders may have written overlapping ones. */
  async *entriesAfter({ index, at }: Position): AsyncGenerator<StoredEntries> {
    for await (const [name, last = 0, first = 0, lastAt = 0] of this.#numbers(
      "log",
      /^[\dT-]{13}\/(\d{16})-(\d+)-(\d+)\.age$/,
      `${hourOf(at)}/${digits(index)}`,
    ))
      if (last > index) yield { name, first, last, at: lastAt };
  }

  /** The earliest state that a restore can reach. */
  async beginning(): Promise<Position> {
    const oldest = await this.entriesAfter(NO_SNAPSHOT).next();
    if (oldest.done !== true && oldest.value.first === 1) return NO_SNAPSHOT;
    return (await this.snapshots())[0] ?? NO_SNAPSHOT;
  }

  /** Follows the objects from a snapshot to their end, or to the first hole. */
  async endAfter(snapshot: Position): Promise<Chain> {
    let end: Chain = { index: snapshot.index, at: snapshot.at, objects: 0, firstAt: undefined };
    for await (const { first, last, at } of this.entriesAfter(snapshot))
      if (first <= end.index + 1 && last > end.index)
        end = { index: last, at, objects: end.objects + 1, firstAt: end.firstAt ?? at };
    return end;
  }

  /** The last stored entry, if it is close to the book's present. It lists few objects, so it cannot notice holes. */
  async endNear(present: Position): Promise<Position | undefined> {
    for (const entries of NEAR_ENTRIES) {
      const from = { index: Math.max(0, present.index - entries), at: Math.max(0, present.at - NEAR_MS) };
      const found = (await Array.fromAsync(this.entriesAfter(from))).at(-1);
      if (found !== undefined) return { index: found.last, at: found.at };
    }
    return undefined;
  }

  async *#numbers(kind: string, form: RegExp, after?: string): AsyncGenerator<[string, ...number[]]> {
    const folder = `${this.id}/${kind}/`;
    for await (const name of this.place.list(folder, after)) {
      const numbers = form.exec(name)?.slice(1).map(Number);
      if (numbers !== undefined) yield [folder + name, ...numbers];
    }
  }
}

export const ARCHIVE_PREFIX = "archive/";

export function archiveName(segment: SegmentName): string {
  return `${ARCHIVE_PREFIX}${fileNameOf(segment)}.age`;
}

function digits(number: number): string {
  return String(number).padStart(16, "0");
}

function hourOf(at: number): string {
  return new Date(at).toISOString().slice(0, 13);
}
