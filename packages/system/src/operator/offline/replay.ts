import {
  type ArchiveFiles,
  type Book,
  createBook,
  decodeLogged,
  type FailedWork,
  logIndex,
  restoreBook,
  unixMillis,
} from "@quorumbook/betting-core";
import { type CommittedEntry, namingEntry } from "@quorumbook/node-server/operations";
import * as raft from "@quorumbook/raft-store";
import { BOOK_OPTIONS } from "./book-options.ts";

/** A book that follows a log outside a node. */
export class Replay {
  readonly book: Book;
  /** The last entry that was taken, with or without a command, and its time. */
  index: number;
  at: number;
  /** The node was waiting for a decision on the next entry, so the replay has ended before it. */
  halt: raft.Failure | undefined;
  #version: number;
  readonly #history: string | undefined;

  private constructor(book: Book, snapshot: raft.StoredSnapshot | undefined) {
    this.book = book;
    this.index = snapshot?.index ?? 0;
    this.at = snapshot?.at ?? 0;
    this.#version = snapshot?.machineVersion ?? 1;
    this.#history = snapshot?.history;
  }

  static async from(snapshot: raft.StoredSnapshot | undefined, archive: ArchiveFiles): Promise<Replay> {
    const options = { ...BOOK_OPTIONS, archive };
    const book =
      snapshot === undefined ? createBook(undefined, options) : await restoreBook(snapshot.data, options);
    return new Replay(book, snapshot);
  }

  /** The version with which the next command is applied. */
  get version(): number {
    return this.#version;
  }

  /** @throws CodecError or InvariantError, whose message names the entry. The book is unusable afterwards */
  take({ index, at, version = 0, command, setAside }: CommittedEntry): void {
    this.#version = Math.max(this.#version, version);
    try {
      const entry = { index: logIndex(index), at: unixMillis(at), version: this.#version };
      if (command !== undefined && setAside === undefined) this.book.applyAll([decodeLogged(command)], entry);
      else if (command !== undefined)
        this.book.setAside(decodeLogged(command), entry, setAside?.subject as FailedWork);
    } catch (error) {
      throw namingEntry(error, index);
    }
    this.index = index;
    this.at = at;
  }

  /** The book as it is now, in the format of a backup. */
  backup(from: { readonly clusterId: string; readonly nodeId: string }): AsyncIterable<Uint8Array> {
    return raft.encodeBackup({
      clusterId: from.clusterId,
      nodeId: from.nodeId,
      index: raft.logIndex(this.index),
      // A restored cluster never meets the old one, so its terms can begin again.
      term: raft.term(1),
      at: raft.unixMillis(this.at),
      machineVersion: Math.max(this.#version, this.book.version),
      ...(this.#history !== undefined && { history: this.#history }),
      data: this.book.snapshot().encode(),
    });
  }
}
