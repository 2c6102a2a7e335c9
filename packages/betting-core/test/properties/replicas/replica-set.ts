// Four replicas that get the same log as bytes, and must agree after every entry.

import { deepStrictEqual, equal, notEqual } from "node:assert/strict";
import {
  type Applied,
  ArchiveError,
  type Book,
  type Command,
  createBook,
  decodeLogged,
  encodeCommand,
  type Entry,
  type SegmentDraft,
  subjectsOf,
} from "../../../src/index.ts";
import { MemoryFiles } from "../../archive/memory-files.ts";
import { answerOf } from "../../contract/desk.ts";
import { DAY, paced, START, whole } from "../../fixtures.ts";
import { reload } from "../../support/reload.ts";
import { knownOriginOf } from "../../../src/features/payments/unearned-money.ts";
import { internals } from "../../../src/invariants.ts";

const ARCHIVE_COMMANDS = new Set(["storeSegment", "recallGame", "forgetArchive"]);

/** No life has enough bets for a large book, so the policy names the early age. */
export function nextSegmentOf(book: Book): SegmentDraft | undefined {
  return book.archive.next({ rows: 32, ...(book.rules().archiveEarly === true && { ageMs: 2 * DAY }) });
}

export class ReplicaSet {
  readonly files = new MemoryFiles();
  /** It has the archive's files, and answers questions between the entries. */
  readonly leader: Book;
  /** It has no files and is never asked anything. So `apply` throws if it reads a file, and no query warms a cache. */
  readonly #blind: Book;
  /** A snapshot of the blind replica replaces it now and then. */
  restored: Book;
  /** It skips the archive's commands, and must still pay the same. It leaves once that cannot hold. */
  unarchived: Book | undefined;
  readonly #earlySellers = new Set<Command["actor"]>();
  now = START;
  version: number;
  /** The log so far. */
  readonly entries: { readonly bytes: Uint8Array; readonly at: number }[] = [];
  /** The last command that was sent, for the report of a failure. */
  last: Command | undefined;
  onEntry: (command: Command, applied: Applied) => void = () => undefined;
  readonly #archiveKeys = new Set<string>();
  readonly #tune: (book: Book) => Book;

  /** @param pace with it, small games take the paths of large ones, and an entry writes so many rows of settlements */
  constructor(version: number, pace?: number) {
    this.version = version;
    this.#tune = (book) => (pace === undefined ? book : paced(book, pace, 3));
    this.leader = this.#tune(createBook(undefined, { archive: this.files }));
    this.#blind = this.#tune(createBook());
    this.restored = this.#tune(createBook(undefined, { archive: this.files }));
    this.unarchived = this.#tune(createBook());
  }

  /** Sends a command as a node does: it answers from the archive, or recalls the games and sends it again. */
  send(command: Command): void {
    if (answerOf(this.log(command)) !== "archived") return;
    unlessForgotten(() => {
      const { archive } = this.leader;
      if (archive.answer(command) !== undefined) return;
      // An invented part may have begun a wrong recall. The book refuses its end, and then takes a new one.
      for (let tries = 0; tries < 2; tries++)
        for (const id of subjectsOf(command).flatMap((subject) => archive.gamesAtRest(subject)))
          for (const part of this.recallOf(id)) this.log(part);
      notEqual(answerOf(this.log(command)), "archived");
    });
  }

  recallOf(gameId: number): Command[] {
    return [...this.leader.archive.recall(gameId as never)].filter((part) => part !== undefined);
  }

  /** Appends one entry. */
  log(command: Command): Applied {
    this.last = command;
    const bytes = encodeCommand(command.type === "placeBet" ? this.leader.numbered(command) : command);
    const entry = { index: this.leader.index + 1, at: this.now, version: this.version } as Entry;
    this.entries.push({ bytes, at: this.now });
    const applied = applyOn(this.leader, bytes, entry);
    for (const replica of [this.#blind, this.restored]) {
      deepStrictEqual(applyOn(replica, bytes, entry), applied);
      if (replica.digest() !== this.leader.digest())
        deepStrictEqual(replica.digestParts(), this.leader.digestParts());
    }
    this.#applyWithoutArchive(command, bytes, entry, applied);
    if (this.version < 4 && command.type.startsWith("cashOut")) this.#earlySellers.add(command.actor);
    if (this.#hasFreedMore()) this.unarchived = undefined;
    this.onEntry(command, applied);
    return applied;
  }

  async restore(): Promise<void> {
    this.restored = this.#tune(await reload(this.#blind, { archive: this.files }));
    equal(this.restored.digest(), this.leader.digest());
  }

  /** A sale from before the raise counts as a lost bet once it is in the archive, which frees more of a gift. */
  #hasFreedMore(): boolean {
    const { leader, unarchived } = this;
    if (unarchived === undefined || this.version < 4) return false;
    const free = (book: Book, user: Command["actor"]) => book.account(user)?.withdrawable ?? 0;
    return [...this.#earlySellers].some((user) => free(leader, user) > free(unarchived, user));
  }

  #applyWithoutArchive(command: Command, bytes: Uint8Array, entry: Entry, applied: Applied): void {
    const answer = answerOf(applied);
    const hasForgotten = command.type === "forgetArchive" && this.leader.archive.forgotten > 0;
    // Before version 4, the leg of a multiple keeps its grade once its game has been in the archive.
    const mayDiffer = command.type === "recallGame" && this.version < 4;
    // After an early archive, a limit counts the whole day on its edge.
    const isStricter = answer === "limit_reached" && this.leader.rules().archiveEarly === true;
    if (hasForgotten || mayDiffer || isStricter) this.unarchived = undefined;
    // The book without an archive gets none of its commands, so it cannot know their keys.
    const key = `${command.actor} ${command.key}`;
    if (ARCHIVE_COMMANDS.has(command.type) && command.key !== undefined) this.#archiveKeys.add(key);
    if (answer === "idempotency_conflict" && this.#archiveKeys.has(key)) return;
    if (this.unarchived === undefined || answer === "archived" || ARCHIVE_COMMANDS.has(command.type)) return;
    const { outcome } = applyOn(this.unarchived, bytes, entry);
    // Only payments look for their key in the archive. So another command can take the key of an archived deposit.
    if (
      outcome.status === "rejected" &&
      outcome.rejection.code === "idempotency_conflict" &&
      answer === "accepted" &&
      this.leader.archive.segments.length > 0
    ) {
      this.unarchived = undefined;
      return;
    }
    // Where a customer's money came from is judged by a node, not the book, once their first payments have left memory.
    if (
      command.type === "enterPayment" &&
      outcome.status === "rejected" &&
      outcome.rejection.code === "review_required" &&
      answer === "accepted" &&
      knownOriginOf(internals(this.leader), internals(this.leader).accounts.find(command.userId)) ===
        undefined
    ) {
      this.unarchived = undefined;
      return;
    }
    // In version 4, a real start also counts the legs of final multiples as restored, until those leave memory.
    if (this.version === 4 && "restored" in outcome && "restored" in applied.outcome) {
      deepStrictEqual({ ...outcome, restored: applied.outcome.restored }, applied.outcome);
      if (outcome.restored !== applied.outcome.restored) this.unarchived = undefined;
      return;
    }
    // What has left memory may get another refusal, and a tick may have other work.
    if (answer === "accepted" || answer === "waiting" || outcome.status !== "rejected") {
      if (command.type !== "expire") deepStrictEqual(outcome, applied.outcome);
    }
  }
}

function applyOn(book: Book, bytes: Uint8Array, entry: Entry): Applied {
  const told: Applied[] = [];
  book.applyAll([decodeLogged(bytes)], entry, (applied) => told.push(whole(applied)));
  return told[0]!;
}

export function unlessForgotten<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ArchiveError && error.code === "ARCHIVE_FORGOTTEN") return undefined;
    throw error;
  }
}
