// Reads a continuous backup: the newest usable snapshot before the target, the entries after it, and the accounts.
// It goes on past whatever is missing, so that the caller learns of every gap at once.
import { buffer } from "node:stream/consumers";
import type { Segment } from "@quorumbook/betting-core";
import { loginIdsOf } from "@quorumbook/betting-core/internal";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";
import {
  archiveName,
  type BookCopy,
  BookNotes,
  type CommittedEntry,
  decodeEntries,
  lifeOf,
  NO_SNAPSHOT,
  type Position,
} from "@quorumbook/node-server/operations";
import { readBackup } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { copyArchive, type FileSource } from "../archive/copy-archive.ts";
import { neededSegments } from "../archive/needed-segments.ts";
import { Replay } from "../offline/replay.ts";
import { isDamage, type Opener } from "./backup-key.ts";
import { type Claims, claimsOf, compareArchive, compareBatches, compareBook } from "./claims.ts";
import { ClosedLater } from "./closed-later.ts";
import { type Damage, damageOf, keyFieldOf } from "./damage.ts";
import { asDropped, droppedFrom } from "./dropped.ts";
import { ProtectedLater } from "./protected-later.ts";
import { type Gap, keyAdvice, noAccounts, refuseGaps, type Shortfalls, timeOf } from "./gaps.ts";
import { keysOf } from "./line-of-books.ts";
import { ObjectReader } from "./object-reader.ts";
import type { Restorable, RestorableAccounts, RestorableKeys } from "./restorable.ts";
import { StoredAccountsReader } from "./stored-accounts.ts";
import { entryWords, isPast, type Target } from "./target.ts";
import { compareAccounts, shortAccounts, type Witnessed, witnessedBy } from "./witness.ts";

/** One object of the log. */
interface Loaded {
  readonly name: string;
  readonly entries: readonly CommittedEntry[];
  /** Why it has no entries, if it is damaged. */
  readonly damage?: Damage;
}

/** A replay ends at its target, at the end of the backup, or at a hole. */
type Ending = "target" | "end" | Gap;

/** What the book tells about its accounts. */
interface Witness {
  readonly firstCustomer: string | undefined;
  readonly claimed?: Witnessed | undefined;
  readonly latest?: Witnessed | undefined;
}

/** Objects that are downloaded ahead of the one that is applied. */
const AHEAD = 16;
const NOTHING: Shortfalls = { gaps: [], lags: [] };

export class ContinuousCopy {
  readonly #copy: BookCopy;
  readonly #open: Opener;
  readonly #objects: ObjectReader;
  readonly #archive: ArchiveFolder;
  readonly #progress: (line: string) => void;
  /** Why a file of the archive could not be read, by its number. */
  readonly #failures = new Map<number, Damage>();
  /** The failures that need no line of progress of their own. */
  readonly #summedUp = new Set<string>();

  /** @param archive gets the archive's files */
  constructor(copy: BookCopy, open: Opener, archive: ArchiveFolder, progress: (line: string) => void) {
    this.#copy = copy;
    this.#open = open;
    this.#objects = new ObjectReader(copy.place, open, progress);
    this.#archive = archive;
    this.#progress = progress;
  }

  /** @throws CommandError if there is no book to restore at all. Any other gap is in the result */
  async stateAt(target: Target): Promise<Restorable> {
    const { keys, gaps: ofKeys } = await this.keys();
    const names = { clusterId: keys?.clusterId ?? this.#copy.id, nodeId: "backup" };
    const { notes, sign, claims } = await this.#heartbeat();
    // A running book writes such a note before its entries, and deletes it after the files have arrived.
    const dueBefore = await this.#copy.archiveDue();
    const beginning = await this.#copy.beginning();
    if (isPast(beginning, target))
      throw new CommandError(
        `the backup does not reach back so far: it begins with ${entryWords(beginning)}`,
      );
    const snapshots = await this.#copy.snapshots();
    const replay = await this.#base(snapshots, target);
    await copyArchive(replay.book, this.#files, this.#archive, (line) => {
      // The gaps sum these up.
      if (!this.#summedUp.delete(line)) this.#progress(line);
    });
    const witness = new WitnessWatch(replay, names.clusterId, claims);
    const ending = await this.#follow(replay, target, snapshots.at(-1)?.index ?? 0, witness);
    const newest = (await this.#copy.accounts()).at(-1);
    let ofBook = typeof ending === "object" ? { gaps: [ending], lags: [] } : NOTHING;
    if (ending === "end") ofBook = compareBook(claims, replay, newest?.position?.index ?? 0);
    requireReached(replay, target, [...ofKeys, ...ofBook.gaps]);
    if (ending === "end" && target.time !== undefined && ofBook.gaps.length === 0)
      this.#progress("the backup has no entry after that time, so nothing is left out");
    const { index, at, book } = replay;
    const failed = neededSegments(book).flatMap((segment) => {
      const why = this.#failures.get(segment.number);
      return why === undefined ? [] : [[segment, why] as const];
    });
    const due = failed.length === 0 ? [] : [...dueBefore, ...(await this.#copy.archiveDue())];
    const ofArchive = compareArchive(claims, due, new Map(failed));
    const archiveAt = ofArchive.lags.length > 0 ? sign?.completeAt.archive : undefined;
    const { isEmptied, ...ofAccounts } = await this.#accounts(target, claims, witness.result());
    const [later, protections] = [new ClosedLater(book), new ProtectedLater(book)];
    // Entries behind a hole are left out too.
    const dropped =
      (target.index ?? target.time) === undefined && typeof ending !== "object"
        ? undefined
        : await droppedFrom(book, this.#later(replay), (command, entry, time) => {
            later.take(command, entry, time);
            protections.take(command, time);
          });
    const { regained = [], leftOut = [] } = Object.groupBy(protections.regained, ({ isByStaff }) =>
      isByStaff && target.withoutStaffProtections ? "leftOut" : "regained",
    );
    return {
      ...names,
      index,
      at,
      book,
      bytes: () => replay.backup(names),
      archive: this.#archive,
      keys,
      ...ofAccounts,
      gaps: [...ofKeys, ...ofBook.gaps, ...ofAccounts.gaps, ...ofArchive.gaps],
      lags: [...ofBook.lags, ...ofAccounts.lags, ...ofArchive.lags],
      // After a fork, the heartbeat may be the other history's.
      completeUntil:
        this.#copy.view === undefined && sign !== undefined && sign.index <= index
          ? Math.max(at, sign.at)
          : undefined,
      ...(dropped && { dropped: [...leftOut.map(asDropped), ...dropped], regained }),
      closed: later.closed,
      life: {
        // Release 0.2.0 writes no sign of life, but copies the accounts for as long as it runs.
        completeAt: sign
          ? Math.min(sign.completeAt.book, sign.completeAt.accounts, archiveAt ?? sign.at, sign.at)
          : (newest?.at ?? at),
        hasEnded: (await notes.mark()) !== undefined,
        isEmptied,
      },
    };
  }

  async accountsAt(target: Target = {}): Promise<RestorableAccounts> {
    const { claims } = await this.#heartbeat();
    const firstCustomer = await new StoredAccountsReader(this.#copy, this.#objects, undefined).firstUser();
    return await this.#accounts(target, claims, { firstCustomer });
  }

  async keys(): Promise<RestorableKeys> {
    let why: Partial<Damage> = { text: `${this.#copy.keysName} is missing` };
    try {
      const keys = await keysOf(this.#copy, this.#open);
      if (keys !== undefined) return { keys, gaps: [] };
    } catch (error) {
      if (!isDamage(error)) throw error;
      why = damageOf(error);
    }
    // This is the first object that is read, so the cause is most often a wrong key.
    const text = `${why.text}. Check the key`;
    return {
      keys: undefined,
      gaps: [
        { part: "keys", text, toGoOn: "continue without the receipt key", isHole: true, ...keyFieldOf(why) },
      ],
    };
  }

  async #heartbeat() {
    const notes = new BookNotes(this.#copy.place, this.#copy.id);
    const sign = (await lifeOf(notes))?.sign;
    return { notes, sign, claims: await claimsOf(notes, this.#copy.view === undefined ? sign : undefined) };
  }

  async #accounts(
    { accountsTime }: Target,
    claims: Claims,
    witness: Witness,
  ): Promise<RestorableAccounts & { readonly isEmptied: boolean }> {
    const found = await new StoredAccountsReader(this.#copy, this.#objects, accountsTime).find(
      witness.firstCustomer,
    );
    const { accounts, isEmptied, damage } = found;
    // Whoever names a time wants older accounts.
    const [ownClaims, { claimed, latest }] =
      accountsTime === undefined ? [claims, witness] : [{}, {} as Witness];
    if (accounts !== undefined) {
      const { copied, gaps, lags } = await compareAccounts(accounts.read(), claimed, latest);
      const gap = accounts.hole ?? gaps[0] ?? compareBatches(ownClaims, found, copied.at);
      const named = gap && damage?.kind === "otherKey" && !gap.hasOtherKey;
      const all =
        gap === undefined
          ? []
          : [named ? { ...gap, text: `${damage.text}, so ${gap.text}`, ...keyFieldOf(damage) } : gap];
      return { accounts: accounts.read, copied, isEmptied, gaps: all, lags: gap === undefined ? lags : [] };
    }
    const toGoOn = "continue without accounts";
    let gap = compareBatches(ownClaims, found);
    if ((await this.#copy.accounts()).length > 0) {
      const when = accountsTime === undefined ? "" : ` up to ${timeOf(accountsTime)}`;
      const text = `there is no usable copy of the accounts${when}${damage === undefined ? "" : `: ${damage.text}`}`;
      gap = { part: "accounts", text, toGoOn, isHole: true, ...keyFieldOf(damage) };
    } else if (claimed?.position.change !== undefined)
      gap ??= {
        ...shortAccounts("there is no copy of the accounts, but the backup calls them complete"),
        toGoOn,
      };
    if (witness.firstCustomer !== undefined)
      gap ??= noAccounts("the backup has customers, but no copy of the accounts");
    return { accounts: undefined, isEmptied, gaps: gap === undefined ? [] : [gap], lags: [] };
  }

  async #base(snapshots: readonly (Position & { readonly name: string })[], target: Target): Promise<Replay> {
    const usable = snapshots.filter((snapshot) => !isPast(snapshot, target));
    for (const snapshot of usable.toReversed()) {
      this.#progress(`reading the snapshot of entry ${snapshot.index} …`);
      try {
        return await Replay.from(await readBackup(this.#objects.read(snapshot.name)), this.#archive);
      } catch (error) {
        if (!isDamage(error)) throw error;
        this.#progress(`${error.message}${snapshot === usable[0] ? "" : "; trying the snapshot before it"}`);
      }
    }
    return await Replay.from(undefined, this.#archive);
  }

  /** @param snapshotIndex of the newest snapshot. It shows that the book went on, also if no entries follow it */
  async #follow(
    replay: Replay,
    target: Target,
    snapshotIndex: number,
    witness: WitnessWatch,
  ): Promise<Ending> {
    let segments = replay.book.archive.segments.length;
    let lastName: string | undefined;
    // A later object may fill the hole: leaders overlap, and send again what the place has lost.
    let hole: Partial<Damage> | undefined;
    for await (const { name, entries, damage } of this.#entriesAfter(replay, () => hole !== undefined)) {
      hole ??= damage;
      for (const entry of entries) {
        if (entry.index === replay.index && entry.at !== replay.at && lastName !== undefined) {
          const why = `two systems ran on copies of one book: ${lastName} and ${name} differ. Move the wrong system's objects away`;
          return holeAfter(replay, { text: why });
        }
        if (entry.index <= replay.index) continue;
        if (replay.index === target.index) return "target";
        if (entry.index > replay.index + 1) {
          hole ??= { text: `the entries before ${entry.index} are missing` };
          break;
        }
        if (isPast(entry, target)) return "target";
        witness.before(entry);
        [hole, lastName] = [undefined, name];
        replay.take(entry);
        const stored = replay.book.archive.segments[segments];
        if (stored === undefined) continue;
        segments += 1;
        await this.#files(stored, this.#archive);
      }
      this.#objects.reportNowAndThen(`applied up to ${entryWords(replay)} …`);
    }
    if (replay.index === target.index) return "target";
    if (replay.index < snapshotIndex) hole ??= { text: `the entries up to ${snapshotIndex} are missing` };
    return hole === undefined ? "end" : holeAfter(replay, hole);
  }

  /** The entries that the backup has beyond the restored ones, also those behind a hole. */
  async *#later(replay: Replay): AsyncGenerator<CommittedEntry> {
    for await (const { entries } of this.#entriesAfter(replay, () => false))
      yield* entries.filter(({ index }) => index > replay.index);
  }

  /** At a hole, it downloads only the objects that could fill it. */
  async *#entriesAfter(replay: Replay, isAtHole: () => boolean): AsyncGenerator<Loaded> {
    const loading: Promise<Loaded>[] = [];
    for await (const { name, first } of this.#copy.entriesAfter(replay.index === 0 ? NO_SNAPSHOT : replay)) {
      if (isAtHole()) yield* loading.splice(0);
      if (isAtHole() && first > replay.index + 1) continue;
      const entries = buffer(this.#objects.read(name)).then(
        (bytes) => ({ name, entries: decodeEntries(bytes) }),
        (error: unknown) => {
          if (isDamage(error)) return { name, entries: [], damage: damageOf(error) };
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
      await target.receive(segment, this.#objects.read(archiveName(segment)));
      return undefined;
    } catch (error) {
      if (!isDamage(error)) throw error;
      const damage = damageOf(error);
      this.#failures.set(segment.number, damage);
      if (damage.kind !== "corrupt") this.#summedUp.add(damage.text);
      return damage.text;
    }
  };
}

/** Notes what the book had witnessed at the moment up to which the backup calls its accounts complete. */
class WitnessWatch {
  readonly #replay: Replay;
  readonly #clusterId: string;
  /** Undefined once the replay has passed it. */
  #moment: Claims["witnessed"];
  #claimed: Witnessed | undefined;

  constructor(replay: Replay, clusterId: string, { witnessed }: Claims) {
    this.#replay = replay;
    this.#clusterId = clusterId;
    if (witnessed === undefined || !isPast(replay, witnessed)) this.#moment = witnessed;
    else {
      // The snapshot is later, but its record may not be.
      const record = witnessedBy(replay.book, clusterId);
      if (record !== undefined && record.index <= (witnessed.index ?? 0)) this.#claimed = record;
    }
  }

  before(entry: Position): void {
    if (this.#moment === undefined || !isPast(entry, this.#moment)) return;
    [this.#claimed, this.#moment] = [witnessedBy(this.#replay.book, this.#clusterId), undefined];
  }

  result(): Witness {
    const { book } = this.#replay;
    const [[firstCustomer], latest] = [loginIdsOf(book), witnessedBy(book, this.#clusterId)];
    return { firstCustomer, latest, claimed: this.#moment === undefined ? this.#claimed : latest };
  }
}

/** @throws CommandError if the replay has no book, or has not come as far as the entry that was asked for */
function requireReached(replay: Replay, target: Target, gaps: readonly Gap[]): void {
  const hole = gaps.find(({ part }) => part === "book");
  if (replay.index === 0 && hole !== undefined) {
    const why = gaps.map((gap) => gap.why ?? gap.text);
    const lines = [
      `the backup has no usable snapshot${(target.index ?? target.time) === undefined ? "" : " for that entry"}: ${why.toReversed().join(", and ")}`,
    ];
    throw new CommandError([...lines, ...keyAdvice(gaps)].join("\n"), exitCodes.damaged);
  }
  if (replay.book.index === 0) {
    if (target.acceptGaps !== true) refuseGaps(gaps);
    throw new CommandError("the backup does not reach back so far, or has no book yet");
  }
  if (target.index === undefined || replay.index >= target.index) return;
  const ends = `the backup ends at entry ${replay.index}, before ${target.index}`;
  throw hole === undefined
    ? new CommandError(ends)
    : new CommandError(`${ends}: ${hole.text}`, exitCodes.damaged);
}

function holeAfter(replay: Replay, cause: Partial<Damage>): Gap {
  const why = cause.text;
  const text = `${why}. The book is complete up to ${entryWords(replay)}`;
  return { part: "book", text, why, toGoOn: "discard the later entries", isHole: true, ...keyFieldOf(cause) };
}
