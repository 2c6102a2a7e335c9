// The file of a book has a snapshot, and the entries that came after it. It is a database of Node's own SQLite, which
// gives what Node's files lack: atomic writes.

import { writeFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import type { Contents, JournalEntry } from "../bookmaker/journal.ts";
import { BYTES_MAX } from "../bookmaker/record-sizes.ts";
import { slicesOf } from "../bookmaker/snapshot-bytes.ts";
import { joined } from "../kernel/base/bytes/byte-strings.ts";
import { BookFileError } from "./book-file-error.ts";
import { lockBook } from "./lock-book.ts";

/** These are the letters `QBK1`, whose digit is the version of the format. */
const FORMAT = 0x51_42_4b_31;
/** `QBK2` differs only in that its snapshot has several rows. */
const SPLIT_FORMAT = 0x51_42_4b_32;
/** A write waits this long for a tool that is reading the database. */
const READER_WAIT_MS = 5000;

export class BookFile {
  readonly #database: DatabaseSync;
  readonly #unlock: () => void;
  /** SQLite changes this number when anybody else writes to the file. */
  readonly #dataVersion: unknown;

  /** Makes the file if it is missing, and locks it until `close`. */
  constructor(path: string) {
    writeFileSync(path, "", { flag: "a", mode: 0o600 });
    this.#database = new DatabaseSync(path, { timeout: READER_WAIT_MS });
    let unlock: (() => void) | undefined;
    try {
      unlock = lockBook(path);
      if (unlock === undefined)
        throw new BookFileError("file_in_use", `${path} is open already, in this process or another.`);
      // Unlike a write-ahead log, SQLite's default journal leaves all that is committed in the file itself.
      this.#database.exec("pragma synchronous = extra; pragma fullfsync = on");
      this.#dataVersion = this.#first("pragma data_version");
    } catch (error) {
      this.#database.close();
      unlock?.();
      throw error;
    }
    this.#unlock = unlock;
  }

  /** @returns undefined if the file is empty */
  read(): Contents | undefined {
    if (this.#first("select count(*) from sqlite_schema") === 0) return undefined;
    const format = this.#first("pragma application_id");
    if (format !== FORMAT && format !== SPLIT_FORMAT)
      throw new Error("it is another program's, or from a later release");
    const entries: unknown = this.#database
      .prepare('select "index", at, version, command from entries order by 1')
      .all();
    const slices = this.#database.prepare("select bytes from snapshot order by rowid").all();
    return {
      snapshot: joined(slices.map(({ bytes }) => bytes as Uint8Array)),
      entries,
      digest: this.#first("select digest from head"),
    } as Contents;
  }

  begin(snapshot: Uint8Array, digest: string): Contents {
    this.#atomically(() => {
      this.#database.exec(`
        create table snapshot (bytes blob not null) strict;
        create table entries ("index" integer primary key, at integer, version integer, command blob) strict;
        create table head (digest text not null) strict`);
      this.#writeSnapshot(snapshot);
      this.#database.prepare("insert into head values (?)").run(digest);
    });
    return { snapshot, entries: [], digest };
  }

  append(entries: readonly JournalEntry[], digest: string): void {
    this.#atomically(() => {
      const insert = this.#database.prepare("insert into entries values (?, ?, ?, ?)");
      for (const { index, at, version, command } of entries) insert.run(index, at, version, command);
      this.#database.prepare("update head set digest = ?").run(digest);
    });
  }

  /** Puts a snapshot in place of the entries up to its index. */
  compact(snapshot: Uint8Array, index: number): void {
    this.#atomically(() => {
      this.#database.prepare('delete from entries where "index" <= ?').run(index);
      this.#writeSnapshot(snapshot);
    });
  }

  get isOpen(): boolean {
    return this.#database.isOpen;
  }

  close(): void {
    if (!this.isOpen) return;
    this.#database.close();
    this.#unlock();
  }

  #writeSnapshot(snapshot: Uint8Array): void {
    const slices = slicesOf(snapshot, BYTES_MAX.blob);
    this.#database.exec(
      `pragma application_id = ${slices.length > 1 ? SPLIT_FORMAT : FORMAT}; delete from snapshot`,
    );
    const insert = this.#database.prepare("insert into snapshot values (?)");
    for (const slice of slices) insert.run(slice);
  }

  #first(query: string): unknown {
    return Object.values(this.#database.prepare(query).get() ?? {})[0];
  }

  /** The changes are durable on return. */
  #atomically(write: () => void): void {
    this.#database.exec("begin immediate");
    try {
      // Somebody may have deleted the lock. Even then, no writer may overwrite another's acts.
      if (this.#first("pragma data_version") !== this.#dataVersion)
        throw new Error("somebody else has written to its file");
      write();
      this.#database.exec("commit");
    } finally {
      if (this.#database.isTransaction) this.#database.exec("rollback");
    }
  }
}
