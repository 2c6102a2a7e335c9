// Reads a continuous backup: the newest usable snapshot before the target, and the entries after it.
import { buffer, json } from "node:stream/consumers";
import {
  ChangedAccounts,
  type CopiedAccounts,
  checkAccounts,
  haveLost,
  type ReadChanges,
  readChanges,
} from "@quorumbook/auth-server";
import type { Segment } from "@quorumbook/betting-core";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";
import {
  archiveName,
  type BookCopy,
  type BookKeys,
  BookNotes,
  type CommittedEntry,
  decodeEntries,
  lifeOf,
  NO_SNAPSHOT,
  type Position,
  type StoredAccounts,
} from "@quorumbook/node-server/operations";
import { readBackup } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { copyArchive, type FileSource } from "../archive/copy-archive.ts";
import { Replay } from "../offline/replay.ts";
import { isDamage, type Opener } from "./backup-key.ts";
import { droppedFrom } from "./dropped.ts";
import type { Restorable } from "./restorable.ts";
import { entryWords, isPast, type Target } from "./target.ts";

/** One object of the log. */
interface Loaded {
  readonly name: string;
  readonly entries: readonly CommittedEntry[];
  /** Why it has no entries, if it is damaged. */
  readonly damage?: string;
}

/** A whole copy of the accounts, with the changes that follow it. */
interface Continued {
  readonly read: () => AsyncIterable<Uint8Array>;
  /** Why later changes cannot be used, if there are any. */
  readonly gap?: string | undefined;
}

/** Objects that are downloaded ahead of the one that is applied. */
const AHEAD = 16;
const PROGRESS_MS = 2_000;
const MEGABYTE = 1_000_000;

export class ContinuousCopy {
  readonly #copy: BookCopy;
  readonly #open: Opener;
  readonly #archive: ArchiveFolder;
  readonly #progress: (line: string) => void;
  #reportedAt = performance.now();

  /** @param archive gets the archive's files */
  constructor(copy: BookCopy, open: Opener, archive: ArchiveFolder, progress: (line: string) => void) {
    this.#copy = copy;
    this.#open = open;
    this.#archive = archive;
    this.#progress = progress;
  }

  async stateAt(target: Target): Promise<Restorable> {
    const keys = await this.keys(target);
    const notes = new BookNotes(this.#copy.place, this.#copy.id);
    const sign = (await lifeOf(notes))?.sign;
    const beginning = await this.#copy.beginning();
    if (isPast(beginning, target))
      throw new CommandError(
        `the backup does not reach back so far: it begins with ${entryWords(beginning)}`,
      );
    const snapshots = await this.#copy.snapshots();
    const replay = await this.#base(snapshots, target);
    await copyArchive(replay.book, this.#files, this.#archive, this.#progress);
    await this.#follow(replay, target, snapshots.at(-1)?.index ?? 0);
    if (replay.book.index === 0)
      throw new CommandError("the backup does not reach back so far, or has no book yet");
    if (target.index !== undefined && replay.index < target.index)
      throw new CommandError(`the backup ends at entry ${replay.index}, before ${target.index}`);
    const names = { clusterId: keys?.clusterId ?? this.#copy.id, nodeId: "backup" };
    const { index, at, book } = replay;
    const [firstCustomer] = book.userIds();
    const { accounts, isEmptied } = await this.#accounts(target, firstCustomer);
    const newest = (await this.#copy.accounts()).at(-1);
    if (accounts === undefined && newest !== undefined) {
      const when =
        target.accountsTime === undefined ? "" : ` up to ${new Date(target.accountsTime).toISOString()}`;
      this.#giveUp(`there is no usable copy of the accounts${when}`, "continue without accounts", target);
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
      // After a fork, the heartbeat may be the other history's.
      completeUntil:
        this.#copy.view === undefined && sign !== undefined && sign.index <= index
          ? Math.max(at, sign.at)
          : undefined,
      ...((target.index ?? target.time) !== undefined && {
        dropped: await droppedFrom(book, this.#later(replay)),
      }),
      life: {
        // Release 0.2.0 writes no sign of life, but copies the accounts for as long as it runs.
        completeAt: sign ? Math.min(sign.completeAt.book, sign.completeAt.accounts) : (newest?.at ?? at),
        hasEnded: (await notes.mark()) !== undefined,
        isEmptied,
      },
    };
  }

  /** Without the book, the oldest copy shows whether a later one was emptied. */
  async accountsAt(target: Target = {}): Promise<Restorable["accounts"]> {
    const [oldest] = await this.#copy.accounts();
    const firstUserId = oldest && (await this.#check(oldest.name))?.firstUserId;
    return (await this.#accounts(target, firstUserId?.toString())).accounts;
  }

  /** Finds the newest copy that is whole. Release 0.2.0 also stored emptied ones, which count only if asked for, or alone. */
  async #accounts(target: Target, firstCustomer: string | undefined) {
    const time = target.accountsTime;
    let emptied: Continued | undefined;
    for (const whole of (await this.#copy.accounts()).toReversed()) {
      const { name, at } = whole;
      const copied = at > (time ?? at) ? undefined : await this.#check(name);
      if (copied === undefined) continue;
      const continued = await this.#withChanges(whole, copied, target);
      // A new book's first copy can precede its first user, who is then among the changes.
      const isLost =
        time === undefined &&
        haveLost(copied, firstCustomer) &&
        haveLost(await checkAccounts(continued.read()), firstCustomer);
      if (!isLost) return { accounts: this.#accept(continued, target), isEmptied: emptied !== undefined };
      if (emptied === undefined)
        this.#progress(`${name} lacks the book's customers; trying the copies before it`);
      emptied ??= continued;
    }
    return { accounts: emptied && this.#accept(emptied, target), isEmptied: emptied !== undefined };
  }

  #accept({ read, gap }: Continued, target: Target): Continued["read"] {
    if (gap !== undefined) this.#giveUp(gap, "discard their later changes", target);
    return read;
  }

  /** A later object may fill a hole, because leaders overlap. What stays behind one cannot be used. */
  async #withChanges(whole: StoredAccounts, { upTo }: CopiedAccounts, target: Target): Promise<Continued> {
    const read = () => this.#read(whole.name);
    if (upTo === undefined) return { read };
    const accounts = new ChangedAccounts(read, upTo);
    let [hole, wholeUntil] = [undefined as string | undefined, whole.at];
    for await (const { name, at, changes } of this.#changesAfter(whole, target)) {
      const outcome = typeof changes === "string" ? undefined : accounts.add(changes);
      if (outcome === "added") [hole, wholeUntil] = [undefined, at];
      if (outcome === "apart") hole ??= `the changes before ${name} are missing`;
      if (typeof changes === "string") hole ??= changes;
      this.#reportNowAndThen(`read the changes of the accounts up to ${new Date(at).toISOString()} …`);
    }
    return {
      read: () => accounts.copy(),
      gap: hole && `${hole}. The accounts are complete up to ${new Date(wholeUntil).toISOString()}`,
    };
  }

  /** For a damaged object, it gives the reason. */
  async *#changesAfter(whole: StoredAccounts, { accountsTime = Number.POSITIVE_INFINITY }: Target) {
    const loading: Promise<StoredAccounts & { readonly changes: ReadChanges | string }>[] = [];
    for await (const stored of this.#copy.accountChanges(whole.at)) {
      if (stored.at > accountsTime) break;
      // The other cluster of a fork wrote this while its log still ended before the fork.
      if (this.#copy.view && (stored.position?.index ?? 0) < (whole.position?.index ?? 0)) continue;
      const loaded = readChanges(this.#read(stored.name))
        .catch((error: unknown) => {
          if (isDamage(error)) return error.message;
          throw error;
        })
        .then((changes) => ({ ...stored, changes }));
      // The failure is thrown when it is that object's turn.
      loaded.catch(() => undefined);
      if (loading.push(loaded) > AHEAD) yield* loading.splice(0, 1);
    }
    yield* loading;
  }

  async #check(name: string): Promise<CopiedAccounts | undefined> {
    try {
      return await checkAccounts(this.#read(name));
    } catch (error) {
      if (!isDamage(error)) throw error;
      this.#progress(`${error.message}; trying another copy`);
      return undefined;
    }
  }

  async keys(target: Target): Promise<BookKeys | undefined> {
    try {
      return (await json(this.#read(this.#copy.keysName))) as BookKeys;
    } catch (error) {
      if (!isDamage(error)) throw error;
      // This is the first object that is read, so the cause is most often a wrong key.
      this.#giveUp(`${error.message}. Check the key`, "continue without the receipt key", target);
      return undefined;
    }
  }

  async #base(snapshots: readonly (Position & { readonly name: string })[], target: Target): Promise<Replay> {
    for (const snapshot of snapshots.toReversed()) {
      if (isPast(snapshot, target)) continue;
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

  /** @param snapshotIndex of the newest snapshot. It shows that the book went on, also if no entries follow it */
  async #follow(replay: Replay, target: Target, snapshotIndex: number): Promise<void> {
    let segments = replay.book.archive.segments.length;
    let lastName: string | undefined;
    // A later object may fill the hole: leaders overlap, and send again what the place has lost.
    let hole: string | undefined;
    for await (const { name, entries, damage } of this.#entriesAfter(replay, () => hole !== undefined)) {
      hole ??= damage;
      for (const entry of entries) {
        if (entry.index === replay.index && entry.at !== replay.at && lastName !== undefined) {
          const why = `two systems ran on copies of one book: ${lastName} and ${name} differ. Move the wrong system's objects away`;
          return this.#endAtHole(replay, why, target);
        }
        if (entry.index <= replay.index) continue;
        if (replay.index === target.index) return;
        if (entry.index > replay.index + 1) {
          hole ??= `the entries before ${entry.index} are missing`;
          break;
        }
        if (isPast(entry, target)) return;
        [hole, lastName] = [undefined, name];
        replay.take(entry);
        const stored = replay.book.archive.segments[segments];
        if (stored === undefined) continue;
        segments += 1;
        await this.#files(stored, this.#archive);
      }
      this.#reportNowAndThen(`applied up to ${entryWords(replay)} …`);
    }
    if (replay.index === target.index) return;
    if (replay.index < snapshotIndex) hole ??= `the entries up to ${snapshotIndex} are missing`;
    if (hole !== undefined) this.#endAtHole(replay, hole, target);
    else if (target.time !== undefined)
      this.#progress("the backup has no entry after that time, so nothing is left out");
  }

  /** The entries that the backup has beyond the restored ones, also those behind a hole. */
  async *#later(replay: Replay): AsyncGenerator<CommittedEntry> {
    for await (const { entries } of this.#entriesAfter(replay, () => false))
      yield* entries.filter(({ index }) => index > replay.index);
  }

  #endAtHole(replay: Replay, why: string, target: Target): void {
    if (replay.index === 0)
      throw new CommandError(`the backup has no usable snapshot for that entry: ${why}`, exitCodes.damaged);
    this.#giveUp(
      `${why}. The book is complete up to ${entryWords(replay)}`,
      "discard the later entries",
      target,
    );
  }

  /** @throws CommandError unless the operator has accepted losses */
  #giveUp(why: string, what: string, { acceptGaps }: Target): void {
    if (acceptGaps !== true)
      throw new CommandError(`${why}. To ${what}, add --accept-gaps`, exitCodes.damaged);
    this.#progress(why);
  }

  /** At a hole, it downloads only the objects that could fill it. */
  async *#entriesAfter(replay: Replay, isAtHole: () => boolean): AsyncGenerator<Loaded> {
    const loading: Promise<Loaded>[] = [];
    for await (const { name, first } of this.#copy.entriesAfter(replay.index === 0 ? NO_SNAPSHOT : replay)) {
      if (isAtHole()) yield* loading.splice(0);
      if (isAtHole() && first > replay.index + 1) continue;
      const entries = buffer(this.#read(name)).then(
        (bytes) => ({ name, entries: decodeEntries(bytes) }),
        (error: unknown) => {
          if (isDamage(error)) return { name, entries: [], damage: error.message };
          throw error;
        },
      );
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
    let bytes = 0;
    for await (const chunk of this.#open(name, data)) {
      bytes += chunk.length;
      if (bytes >= MEGABYTE) this.#reportNowAndThen(`read ${Math.floor(bytes / MEGABYTE)} MB of ${name} …`);
      yield chunk;
    }
  }

  #reportNowAndThen(line: string): void {
    if (performance.now() - this.#reportedAt < PROGRESS_MS) return;
    this.#reportedAt = performance.now();
    this.#progress(line);
  }
}
