// The book as the replicated log's state machine: each command is applied whole or refused whole.
import { getRandomValues } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import {
  type Applied,
  type ArchiveFiles,
  type Book,
  type BookOptions,
  type Command,
  createBook,
  type Entry,
  type FailedWork,
  logIndex,
  type NumberedBet,
  restoreBook,
  subjectOfFailure,
  unixMillis,
  verifySnapshot,
} from "@quorumbook/betting-core";
import { encodeCommand } from "@quorumbook/betting-core/internal";
import { describeFailure, type SetAside } from "@quorumbook/raft-store";
import { VERSION } from "../../version.ts";
import { SETS_ASIDE_FROM } from "../book-versions.ts";
import { namingEntry } from "../naming-entry.ts";
import { timeSlices } from "./time-slices.ts";

/** A log holds commands and numbered bets. */
export type LoggedCommand = Command | NumberedBet;

/** Committed commands as the log hands them over. */
export interface LogRun {
  /** The index of the first command; the others follow without gaps. */
  readonly index: number;
  /** The time that the leader stamped on the commands, in milliseconds. */
  readonly at: number;
  /** The version of the book. Default 1. */
  readonly version?: number;
  readonly commands: readonly LoggedCommand[];
}

/** One committed command. */
export type LogEntry = Omit<LogRun, "commands"> & { readonly command: LoggedCommand };

/** An applied entry, for listeners. */
export interface AppliedEntry {
  readonly index: number;
  readonly at: number;
  readonly command: LoggedCommand;
  readonly applied: Applied;
  /** Time to apply it, in milliseconds. */
  readonly tookMs: number;
}

export interface MachineListener {
  /** Called right after the entry was applied: the book is exactly at its index. */
  onApplied(entry: AppliedEntry): void;
  /** Called after a snapshot or a rebuild replaced the book. Listeners have missed entries up to `index`. */
  onRestored(index: number): void;
  /** Called just before an entry is set aside: the book is as that entry has found it. A restart calls it again. */
  onSettingAside?(failed: FailedEntry): void;
}

/** An entry at which the book has thrown, with what it takes to meet the failure again. */
export interface FailedEntry {
  readonly book: Book;
  readonly command: LoggedCommand;
  readonly entry: Entry;
  readonly work: FailedWork;
}

/** A digest of the book at an index at which every node takes one. */
export interface DigestPoint {
  readonly index: number;
  readonly value: string;
}

/** Every node notes its digest at each multiple of this index, so that busy nodes can be compared. */
const DIGEST_EVERY = 1_000;

const EVENTS_OF_A_BET = 4;

/** Each process draws its own secret, so that bettors cannot craft keys or names that collide in the book's tables. */
const SECRET = getRandomValues(new Uint32Array(4));

/**
 * Owns the book. `apply` throws only at a bug, and leaves the book half changed. The log then stops the node, or resets the
 * machine, replays the entries before that one, and has the entry set aside.
 */
export class BettingStateMachine {
  /** Whether a restore takes a snapshot's indexes as they are. `indexesJob` then verifies them. */
  trustsIndexes = false;
  /** Grows with each step of a restore. */
  loadSteps = 0;
  /** How much of its snapshot a restore has loaded; undefined while none runs. */
  loadedBytes: number | undefined;
  readonly #options: BookOptions;
  #book: Book;
  #digest: DigestPoint;
  /** The newest multiple of {@link DIGEST_EVERY} that the commands have passed. */
  #passed = 0;
  #logVersion = 1;
  #replayMs = 0;
  #replayEvents = 0;
  #restoreMs = 0;
  #isRebuilding = false;
  /** The last error that a rule has thrown. */
  #ruleError: { readonly error: unknown } | undefined;
  readonly #listeners: MachineListener[] = [];

  /** @param archive where queries read old rows */
  constructor(archive?: ArchiveFiles) {
    this.#options = { secret: SECRET, ...(archive !== undefined && { archive }) };
    this.#book = createBook(undefined, this.#options);
    this.#digest = { index: 0, value: this.#book.digest() };
  }

  /** The book at this moment. A snapshot from the leader may replace it: do not keep it over an `await`. */
  get book(): Book {
    return this.#book;
  }

  /** From `reset` until `resume`, the book is somewhere in its past. Nobody may be answered from it. */
  get isRebuilding(): boolean {
    return this.#isRebuilding;
  }

  /** Whether the first entry, which brings the bankroll, has been applied. */
  get opened(): boolean {
    return this.#book.index > 0;
  }

  /**
   * The digest at the newest multiple of 1000 that the log has passed. Its index is 0 until this node has seen one
   * pass.
   */
  get lastDigest(): DigestPoint {
    return this.#digest;
  }

  /** The version that the log asks for. Programs that do not know it cannot be members. */
  get logVersion(): number {
    return this.#logVersion;
  }

  /** The version at which the next command is applied. */
  get version(): number {
    return Math.max(this.#logVersion, this.#book.version);
  }

  /** How long the commands since the last snapshot took, with their listeners. A restart replays them in that time or less. */
  get replayMs(): number {
    return this.#replayMs;
  }

  /** How many events those commands had. Unlike their time, this does not depend on the machine's load. */
  get replayEvents(): number {
    return this.#replayEvents;
  }

  /** How long the book took to come back from its last snapshot, or 0 if it never has. */
  get restoreMs(): number {
    return this.#restoreMs;
  }

  /** Called by the log when it is raised. The book follows with the next command. */
  onVersion(version: number): void {
    this.#logVersion = version;
  }

  listen(listener: MachineListener): void {
    this.#listeners.push(listener);
  }

  apply({ command, ...run }: LogEntry): Applied {
    return this.applyRun({ ...run, commands: [command] })[0] as Applied;
  }

  applyRun({ index, at, version = 1, commands }: LogRun): readonly Applied[] {
    this.#noteDigest(index);
    // Split the run at the next digest point.
    const count = Math.min(commands.length, this.#passed + DIGEST_EVERY + 1 - index);
    const entry = { index: logIndex(index), at: unixMillis(at), version };
    const began = performance.now();
    const applied = this.#applyAll(commands.slice(0, count), entry);
    this.#replayMs += performance.now() - began;
    if (count === commands.length) return applied;
    const others = { index: index + count, at, version, commands: commands.slice(count) };
    return [...applied, ...this.applyRun(others)];
  }

  #applyAll(commands: readonly LoggedCommand[], entry: Entry): readonly Applied[] {
    const notify = this.#notifier(entry.index, commands);
    let [done, isNotifying] = [0, false];
    try {
      return this.#book.applyAll(commands, entry, (applied, place) => {
        isNotifying = true;
        notify?.(applied, place);
        isNotifying = false;
        this.#replayEvents += eventCountOf(applied);
        done = place + 1;
      });
    } catch (error) {
      // A book cannot go on without its opening, or without noting its restore.
      const isNeeded = ["openBook", "nameBook"].includes(commands[done]?.type ?? "");
      this.#ruleError = isNotifying || isNeeded ? undefined : { error };
      throw namingEntry(error, entry.index + done);
    }
  }

  /** What the book was working on when `apply` threw this error; undefined if its entry must not be set aside. */
  subjectOf(error: unknown): FailedWork | undefined {
    return this.#ruleError !== undefined && this.#ruleError.error === error
      ? subjectOfFailure(error)
      : undefined;
  }

  /** The error in the form in which raft-store reports it, for the other logs; undefined if the node must stop. */
  failureOf(error: unknown): SetAside | undefined {
    if (this.version < SETS_ASIDE_FROM) return undefined;
    return describeFailure(error, { release: VERSION, subjectOf: (thrown) => this.subjectOf(thrown) });
  }

  /** Takes the place of `apply` for an entry that the log has set aside. @param subject what `subjectOf` has said */
  setAside({ index, at, version = 1, command }: LogEntry, subject: unknown): Applied {
    this.#noteDigest(index);
    const notify = this.#notifier(index, [command]);
    const entry = { index: logIndex(index), at: unixMillis(at), version };
    const failed = { book: this.#book, command, entry, work: subject as FailedWork };
    if (!this.#isRebuilding) for (const listener of this.#listeners) listener.onSettingAside?.(failed);
    const applied = this.#book.setAside(command, entry, failed.work);
    notify?.(applied, 0);
    return applied;
  }

  /** Drops the book. Listeners hear nothing of the replay that follows. */
  reset(): void {
    this.#isRebuilding = true;
    this.#book = createBook(undefined, this.#options);
    this.#digest = { index: 0, value: this.#book.digest() };
    this.#passed = 0;
    this.#replayMs = this.#replayEvents = 0;
  }

  /** The book is whole again. */
  resume(): void {
    this.#isRebuilding = false;
    for (const listener of this.#listeners) listener.onRestored(this.#book.index);
  }

  /** Calls the listeners after each command, while the book is exactly at its index. */
  #notifier(first: number, commands: readonly LoggedCommand[]) {
    if (this.#listeners.length === 0 || this.#isRebuilding) return undefined;
    let began = performance.now();
    return (applied: Applied, place: number): void => {
      const [index, command] = [first + place, commands[place] as LoggedCommand];
      const tookMs = performance.now() - began;
      const done: AppliedEntry = { index, at: this.#book.at, command, applied, tookMs };
      for (const listener of this.#listeners) listener.onApplied(done);
      began = performance.now();
    };
  }

  /** Encodes a command for the log. A bet becomes a numbered bet, if the book takes those. */
  encode(command: LoggedCommand): Uint8Array {
    const isInWords = command.type === "placeBet" && "actor" in command;
    return encodeCommand(isInWords ? this.#book.numbered(command) : command);
  }

  /**
   * Returns the book's digest, which the log compares with the leader's. It is cheap, because the book keeps it up to
   * date.
   */
  digest(): string {
    return this.#book.digest();
  }

  /**
   * Notes the digest at a multiple of 1000. That entry may be one of the log's own, which never reach the book. So
   * every node takes the digest just before it applies the first command after that index.
   */
  #noteDigest(next: number): void {
    const passed = lastPointBefore(next);
    if (passed <= this.#passed) return;
    this.#passed = passed;
    this.#digest = { index: passed, value: this.#book.digest() };
  }

  snapshot(): { encode(): AsyncIterable<Uint8Array>; readonly verify?: typeof verifySnapshot } {
    this.#replayMs = this.#replayEvents = 0;
    return { ...this.#book.snapshot(), verify: verifySnapshot };
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const began = performance.now();
    const yieldIfDue = timeSlices(() => setImmediate());
    const pause = () => {
      this.loadSteps++;
      return yieldIfDue();
    };
    try {
      this.#book = await restoreBook(this.#counted(chunks), {
        ...this.#options,
        trustIndexes: this.trustsIndexes,
        pause,
      });
    } finally {
      this.loadedBytes = undefined;
    }
    this.#restoreMs = performance.now() - began;
    const index = this.#book.index;
    this.#replayMs = this.#replayEvents = 0;
    this.#digest = { index: 0, value: createBook().digest() };
    // The snapshot is newer than the last digest point, so that digest is unknown.
    this.#passed = lastPointBefore(index);
    if (this.#isRebuilding) return;
    for (const listener of this.#listeners) listener.onRestored(index);
  }

  async *#counted(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    for await (const chunk of chunks) {
      this.loadedBytes = (this.loadedBytes ?? 0) + chunk.length;
      yield chunk;
    }
  }
}

/** An accepted bet builds its events each time that they are read, which costs more than placing it. */
function eventCountOf(applied: Applied): number {
  const { outcome } = applied;
  const isNewBet = outcome.status === "accepted" && outcome.type === "placeBet" && !applied.replayed;
  return isNewBet ? EVENTS_OF_A_BET : applied.events.length;
}

/** The last multiple of {@link DIGEST_EVERY} before `index`. */
function lastPointBefore(index: number): number {
  return Math.floor(Math.max(0, index - 1) / DIGEST_EVERY) * DIGEST_EVERY;
}
