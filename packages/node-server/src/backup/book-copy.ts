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
//
// From version 8, the names below ID/ end with -LEADERSHIP-INDEX-SEAL before `.age`: the log position that the object
// belongs to, and a MAC of the name by the receipt key. So two histories of one book can be told apart without decrypting.
import { createHmac, type KeyObject } from "node:crypto";
import {
  comparePosition,
  type History,
  type LogPosition,
  positionIn,
} from "@quorumbook/betting-core/internal";
import { fileNameOf, type SegmentName } from "../segments/segment-file.ts";
import type { Place } from "./places/port.ts";

/** What a restore needs besides the book and the accounts. */
export interface BookKeys {
  readonly clusterId: string;
  /** This text is a file for QUORUMBOOK_RECEIPT_KEY. */
  readonly receiptKey: string;
}

interface StoredObject {
  readonly name: string;
  /** Objects from before version 8 have none. */
  readonly position?: LogPosition | undefined;
}

export interface StoredSnapshot extends StoredObject {
  readonly index: number;
  readonly at: number;
  /** This many segments of the archive had been deleted for good. */
  readonly forgotten: number;
}

export interface StoredEntries extends StoredObject {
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
  readonly position?: LogPosition | undefined;
}

export interface StoredAccounts extends StoredObject {
  readonly at: number;
}

/** Every book starts from this position. */
export const NO_SNAPSHOT = { index: 0, at: 0 } as const;

/** `endNear` looks back so far. The first step suits a slow book, and the second a busy one. */
const NEAR_ENTRIES = [500, 50_000];
const NEAR_MS = 60_000;

const SUFFIX = /^(.*?)(?:-([0-9a-f]{16})-(\d{1,15})-[0-9a-f]{16})?\.age$/;

/** Limits a copy to one history of its book. */
export interface HistoryView {
  readonly history: () => History;
  /** Seals the names of new objects. */
  readonly key?: () => KeyObject;
}

/** One book's objects in a place. Names that do not fit the layout are other programs' files, and are ignored. */
export class BookCopy {
  readonly place: Place;
  readonly id: string;
  readonly view: HistoryView | undefined;

  /** @param view without it, the lists have the objects of all histories */
  constructor(place: Place, id: string, view?: HistoryView) {
    this.view = view;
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
    return this.#name(`snapshots/${digits(index)}-${at}-${forgotten}`, index);
  }

  entriesName(first: number, last: Position): string {
    return this.#name(`log/${hourOf(last.at)}/${digits(last.index)}-${first}-${last.at}`, last.index);
  }

  accountsName(at: number): string {
    return this.#name(`accounts/${digits(at)}`);
  }

  accountChangesName(at: number, upTo: number): string {
    return this.#name(`account-changes/${digits(at)}-${upTo}`);
  }

  /** Like all lists here, this one has the oldest object first. */
  async snapshots(): Promise<StoredSnapshot[]> {
    const found = await Array.fromAsync(this.#numbers("snapshots", /^(\d{16})-(\d+)-(\d+)$/));
    return found.map(([object, index = 0, at = 0, forgotten = 0]) => ({ ...object, index, at, forgotten }));
  }

  async accounts(): Promise<StoredAccounts[]> {
    return (await Array.fromAsync(this.#numbers("accounts", /^(\d{16})$/))).map(([object, at = 0]) => ({
      ...object,
      at,
    }));
  }

  /** Lists the changes of the accounts that were stored from this time on. */
  async *accountChanges(from = 0): AsyncGenerator<StoredAccounts> {
    for await (const [object, at = 0] of this.#numbers("account-changes", /^(\d{16})-\d+$/, digits(from)))
      yield { ...object, at };
  }

  /** Lists the objects that have entries after this one. Two leaders may have written overlapping ones. */
  async *entriesAfter({ index, at }: Position): AsyncGenerator<StoredEntries> {
    for await (const [object, last = 0, first = 0, lastAt = 0] of this.#numbers(
      "log",
      /^[\dT-]{13}\/(\d{16})-(\d+)-(\d+)$/,
      `${hourOf(at)}/${digits(index)}`,
    ))
      if (last > index) yield { ...object, first, last, at: lastAt };
  }

  /** The earliest state that a restore can reach. */
  async beginning(): Promise<Position> {
    const oldest = await this.entriesAfter(NO_SNAPSHOT).next();
    if (oldest.done !== true && oldest.value.first === 1) return NO_SNAPSHOT;
    return (await this.snapshots())[0] ?? NO_SNAPSHOT;
  }

  /** Follows the objects from a snapshot to their end, or to the first hole. */
  async endAfter(snapshot: Position & Pick<StoredObject, "position">): Promise<Chain> {
    let end: Chain = {
      index: snapshot.index,
      at: snapshot.at,
      objects: 0,
      firstAt: undefined,
      position: snapshot.position,
    };
    for await (const { first, last, at, position } of this.entriesAfter(snapshot))
      if (first <= end.index + 1 && last > end.index)
        end = { index: last, at, objects: end.objects + 1, firstAt: end.firstAt ?? at, position };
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

  /** @param index of the object's last entry; by default the history's end */
  #name(stem: string, index?: number): string {
    const position = this.view && positionIn(this.view.history(), index);
    const key = this.view?.key?.();
    if (key === undefined || !position?.leadership) return `${this.id}/${stem}.age`;
    return sealed(`${this.id}/${stem}-${position.leadership}-${position.index}`, key);
  }

  async *#numbers(kind: string, form: RegExp, after?: string): AsyncGenerator<[StoredObject, ...number[]]> {
    const folder = `${this.id}/${kind}/`;
    for await (const name of this.place.list(folder, after)) {
      const [, stem = "", leadership, index] = SUFFIX.exec(name) ?? [];
      const numbers = form.exec(stem)?.slice(1).map(Number);
      if (numbers === undefined) continue;
      const position = leadership === undefined ? undefined : { leadership, index: Number(index) };
      // The names of the log's objects begin with an index, which tells whether they precede the first leadership.
      const unnamed = {
        leadership: "",
        index: kind === "log" || kind === "snapshots" ? (numbers[0] ?? 0) : 0,
      };
      if (this.view === undefined || isPartOf(this.view.history(), position ?? unnamed))
        yield [{ name: folder + name, ...(position && { position }) }, ...numbers];
    }
  }
}

/** Whether an object at this position belongs to the history, or nothing shows that it does not. */
export function isPartOf(history: History, position: LogPosition): boolean {
  if (history.leaderships.length === 0) return position.leadership === "";
  const { is } = comparePosition(history, position);
  return is === "contained" || is === "expired";
}

export function isSealedBy(name: string, key: KeyObject): boolean {
  return name === sealed(name.slice(0, name.lastIndexOf("-")), key);
}

function sealed(stem: string, key: KeyObject): string {
  const mac = createHmac("sha256", key.export({ format: "jwk" }).d ?? "").update(`quorumbook object ${stem}`);
  return `${stem}-${mac.digest("hex").slice(0, 16)}.age`;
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
