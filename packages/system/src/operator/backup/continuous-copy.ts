// Reads a continuous backup: the newest usable snapshot before the target, and the entries after it.
import { buffer, json } from "node:stream/consumers";
import type { Segment } from "@quorumbook/betting-core";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";
import {
  archiveName,
  type BookCopy,
  type BookKeys,
  type CommittedEntry,
  decodeEntries,
  NO_SNAPSHOT,
} from "@quorumbook/node-server/operations";
import { readBackup } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { copyArchive, type FileSource } from "../archive/copy-archive.ts";
import { Replay } from "../offline/replay.ts";
import { isDamage, type Opener } from "./backup-key.ts";
import type { Restorable } from "./restorable.ts";

export interface Target {
  /** The last entry to include, by its index or its time. Without both, the newest. */
  readonly index?: number;
  readonly time?: number;
  /** The accounts are the newest copy up to this time. */
  readonly accountsTime?: number;
  /** Whether to go on without what is damaged: the entries after a hole, the accounts or the receipt key. */
  readonly acceptGaps?: true;
}

/** Objects that are downloaded ahead of the one that is applied. */
const AHEAD = 16;
const PROGRESS_MS = 2_000;

export class ContinuousCopy {
  readonly #copy: BookCopy;
  readonly #open: Opener;
  readonly #archive: ArchiveFolder;
  readonly #progress: (line: string) => void;

  /** @param archive gets the archive's files */
  constructor(copy: BookCopy, open: Opener, archive: ArchiveFolder, progress: (line: string) => void) {
    this.#copy = copy;
    this.#open = open;
    this.#archive = archive;
    this.#progress = progress;
  }

  async stateAt(target: Target): Promise<Restorable> {
    const keys = await this.#keys(target);
    const replay = await this.#base(target);
    await copyArchive(replay.book, this.#files, this.#archive, this.#progress);
    await this.#follow(replay, target);
    if (replay.book.index === 0)
      throw new CommandError("the backup does not reach back so far, or has no book yet");
    if (target.index !== undefined && replay.index < target.index)
      throw new CommandError(`the backup ends at entry ${replay.index}, before ${target.index}`);
    const names = { clusterId: keys?.clusterId ?? this.#copy.id, nodeId: "backup" };
    const { index, at, book } = replay;
    const accounts = await this.accountsAt(target.accountsTime);
    if (accounts === undefined && (await this.#copy.accounts()).length > 0) {
      const when =
        target.accountsTime === undefined ? "" : ` up to ${new Date(target.accountsTime).toISOString()}`;
      this.#giveUp(`there is no usable copy of the accounts${when}`, "go on without accounts", target);
    }
    return {
      ...names,
      index,
      at,
      book,
      bytes: () => replay.backup(names),
      archive: this.#archive,
      keys,
      accounts,
    };
  }

  /** The newest copy that is whole. */
  async accountsAt(time = Number.POSITIVE_INFINITY): Promise<Restorable["accounts"]> {
    for (const { name, at } of (await this.#copy.accounts()).toReversed()) {
      if (at > time) continue;
      try {
        for await (const chunk of this.#read(name)) void chunk;
        return () => this.#read(name);
      } catch (error) {
        if (!isDamage(error)) throw error;
        this.#progress(`${error.message}; trying the copy before it`);
      }
    }
    return undefined;
  }

  async #keys(target: Target): Promise<BookKeys | undefined> {
    try {
      return (await json(this.#read(this.#copy.keysName))) as BookKeys;
    } catch (error) {
      if (!isDamage(error)) throw error;
      // This is the first object that is read, so the cause is most often a wrong key.
      this.#giveUp(`${error.message}. Check the key`, "go on without the receipt key", target);
      return undefined;
    }
  }

  async #base({
    index = Number.POSITIVE_INFINITY,
    time = Number.POSITIVE_INFINITY,
  }: Target): Promise<Replay> {
    for (const snapshot of (await this.#copy.snapshots()).toReversed()) {
      if (snapshot.index > index || snapshot.at > time) continue;
      this.#progress(`reading the snapshot of entry ${snapshot.index} …`);
      try {
        return await Replay.from(await readBackup(this.#read(snapshot.name)), this.#archive);
      } catch (error) {
        if (!isDamage(error)) throw error;
        this.#progress(`${error.message}; trying the snapshot before it`);
      }
    }
    return await Replay.from(undefined, this.#archive);
  }

  async #follow(replay: Replay, target: Target): Promise<void> {
    const { index = Number.POSITIVE_INFINITY, time = Number.POSITIVE_INFINITY } = target;
    let segments = replay.book.archive.segments.length;
    let reportedAt = performance.now();
    let damage: string | undefined;
    for await (const entries of this.#entriesAfter(replay.index === 0 ? NO_SNAPSHOT : replay)) {
      if (typeof entries === "string") {
        // Another leader's object may have the same entries.
        damage ??= entries;
        continue;
      }
      for (const entry of entries) {
        if (entry.index <= replay.index) continue;
        if (replay.index >= index) return;
        if (entry.index > replay.index + 1)
          return this.#endAtHole(replay, damage ?? `the entries before ${entry.index} are missing`, target);
        if (entry.at > time) return;
        damage = undefined;
        replay.take(entry);
        const stored = replay.book.archive.segments[segments];
        if (stored === undefined) continue;
        segments += 1;
        await this.#files(stored, this.#archive);
      }
      if (performance.now() - reportedAt < PROGRESS_MS) continue;
      reportedAt = performance.now();
      this.#progress(`applied up to entry ${replay.index} of ${new Date(replay.at).toISOString()} …`);
    }
    if (damage !== undefined && replay.index < index) this.#endAtHole(replay, damage, target);
  }

  #endAtHole({ index, at }: Replay, why: string, target: Target): void {
    if (index === 0)
      throw new CommandError(`the backup has no usable snapshot for that entry: ${why}`, exitCodes.damaged);
    const words = `${why}. The book is whole up to entry ${index} of ${new Date(at).toISOString()}`;
    this.#giveUp(words, "give up what came later", target);
  }

  /** @throws CommandError unless the operator has accepted losses */
  #giveUp(why: string, what: string, { acceptGaps }: Target): void {
    if (acceptGaps !== true)
      throw new CommandError(`${why}. To ${what}, add --accept-gaps`, exitCodes.damaged);
    this.#progress(why);
  }

  /** Gives the entries of each object, or why it is damaged. */
  async *#entriesAfter({
    index,
    at,
  }: {
    readonly index: number;
    readonly at: number;
  }): AsyncGenerator<CommittedEntry[] | string> {
    const loading: Promise<CommittedEntry[] | string>[] = [];
    for await (const { name } of this.#copy.entriesAfter({ index, at })) {
      const entries = buffer(this.#read(name)).then(decodeEntries, (error: unknown) => {
        if (isDamage(error)) return error.message;
        throw error;
      });
      // The failure is thrown when it is that object's turn, if ever.
      entries.catch(() => undefined);
      if (loading.push(entries) > AHEAD) yield* loading.splice(0, 1);
    }
    yield* loading;
  }

  readonly #files: FileSource = async (segment: Segment, target) => {
    try {
      await target.receive(segment, this.#read(archiveName(segment)));
      return undefined;
    } catch (error) {
      if (isDamage(error)) return error.message;
      throw error;
    }
  };

  async *#read(name: string): AsyncGenerator<Uint8Array> {
    const data = await this.#copy.place.get(name);
    if (data === undefined) throw new CommandError(`${name} is missing`, exitCodes.damaged);
    yield* this.#open(name, data);
  }
}
