// Serves the calls on one node. A write is built here, ordered by the log, and answered when this node applies it.

import type { Book } from "../../book.ts";
import { BOOK_VERSION, PREVIOUS_BOOK_VERSION } from "../../kernel/base/versions.ts";
import { BookClock, type ClockOptions } from "../book-clock.ts";
import { type Context, type Plan, resultOf, transactionOf } from "../plan.ts";
import { seasonTick } from "../plans/play-money.ts";
import { Refusal } from "../refusal.ts";
import { BookStorageError } from "../storage/book-storage.ts";
import { type Executed, KEEPS_VERSION, type Transaction } from "../transaction.ts";
import type { UpgradeWeek } from "../upgrade-week.ts";
import { warn } from "../warn.ts";
import type { BookMachine } from "./book-machine.ts";
import { type LogEntry, type Precondition, stateOfSubject } from "./log-entry.ts";
import type { ReplicatedLog } from "./replicated-log.ts";

/** An attempt is skipped only if another call on the same match has succeeded, so this many mean overload. */
const ATTEMPTS_MAX = 100;
const SKIPPED = Symbol("skipped");

export type Planner = (before: Context) => Plan<unknown>;

export class BookReplica {
  readonly #log: ReplicatedLog;
  readonly #machine: BookMachine;
  readonly #clock: ClockOptions;
  readonly #week: UpgradeWeek;
  #nextBarrier: Promise<unknown> | undefined;
  /** Skipped calls are rebuilt one at a time, or they would collide again. */
  #rebuilding: Promise<unknown> = Promise.resolve();
  readonly #writes = new Set<Promise<unknown>>();
  #seasonTicks: Promise<void> | undefined;
  #weekStep: Promise<void> | undefined;
  #isClosed = false;
  #failure: unknown;

  constructor(log: ReplicatedLog, machine: BookMachine, clock: ClockOptions, week: UpgradeWeek) {
    this.#week = week;
    this.#log = log;
    this.#machine = machine;
    this.#clock = clock;
    log.once("fatal", (error) => {
      this.#isClosed = true;
      this.#failure = error;
    });
  }

  /** A linearizable read. */
  async read<Result>(reader: (book: Book) => Result): Promise<Awaited<Result>> {
    this.#checkOpen();
    await this.#barrier();
    return await reader(this.#machine.book);
  }

  /** Builds the commands from a book that has every acknowledged write, and again if another write invalidates them. */
  async write(planner: Planner): Promise<unknown> {
    this.#checkOpen();
    const writing = this.#write(planner);
    this.#writes.add(writing);
    return await writing.finally(() => this.#writes.delete(writing));
  }

  /** Saves the barrier's round trip, for commands that take only ids from the book. A lagging node may merely lack an id. */
  writeAtOnce(planner: Planner): Promise<unknown> {
    try {
      this.#checkOpen();
      return this.#attempt(planner);
    } catch (error) {
      return error instanceof Refusal ? this.write(planner) : Promise.reject(error);
    }
  }

  /** Appends an entry, and never resends it. @param read sees the book exactly as the entry has left it */
  submit(entry: LogEntry, read: (executed: Executed | undefined) => unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#log.submitWith(entry, {
        applied(_where, executed) {
          try {
            resolve(read(executed as Executed | undefined));
          } catch (error) {
            reject(error);
          }
        },
        failed: (error) => reject(this.#storageError(error)),
      });
    });
  }

  /** Upgrades the book if that is due, or records when it will be. After a failure, the next write tries again. */
  followWeek(): Promise<void> {
    // The log may be applying an entry at this moment. Concurrent calls share one step.
    return (this.#weekStep ??= Promise.resolve()
      .then(() => this.#sendWeekStep())
      .catch(() => undefined)
      .finally(() => (this.#weekStep = undefined)));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(this.#writes);
    await this.#log.close({ transfer: true });
  }

  async #write(planner: Planner): Promise<unknown> {
    await this.#barrier();
    let result = await this.#attempt(planner);
    for (let attempts = 1; result === SKIPPED; attempts++) {
      if (attempts === ATTEMPTS_MAX)
        throw new BookStorageError(
          "storage_busy",
          "Other nodes keep changing this match, so nothing was done. Retry later.",
        );
      const attempt = this.#rebuilding.then(() => this.#attempt(planner));
      this.#rebuilding = attempt.catch(() => undefined);
      result = await attempt;
    }
    return result;
  }

  #attempt(planner: Planner): Promise<unknown> {
    const before = this.#context();
    const plan = planner(before);
    const transaction = transactionOf(plan, before);
    if (transaction === undefined) return Promise.resolve(resultOf(plan, before));
    // The node that started a season may have died before it was finished.
    if (seasonTick(before.book) !== undefined) return this.#finishSeason().then(() => this.#attempt(planner));
    const { dependsOn: subject } = plan;
    const precondition =
      subject === undefined ? undefined : { subject, state: stateOfSubject(before.book, subject) };
    return this.#enter(transaction, precondition, (executed) => {
      const { book } = this.#machine;
      if (executed === undefined) return SKIPPED;
      const result = resultOf(plan, { book, now: book.at, clock: before.clock }, executed);
      if (seasonTick(book) === undefined && this.#nextWeekStep() === undefined) return result;
      // The call is committed, so it succeeds even if a tick fails. The next write then sends the rest.
      return Promise.allSettled([this.#finishSeason(), this.followWeek()]).then(() => result);
    });
  }

  #enter(
    given: Transaction,
    precondition: Precondition | undefined,
    read: (executed: Executed | undefined) => unknown,
  ): Promise<unknown> {
    const [{ book }, { version }] = [this.#machine, given];
    const upgrades = version > book.version;
    // This tells the entry from an older program's.
    const transaction =
      !upgrades && this.#week.isRunning(book) ? { ...given, version: KEEPS_VERSION } : given;
    const submit = (): Promise<unknown> => this.submit({ transaction, precondition }, read);
    if (!upgrades || version <= this.#log.status().machineVersion) return submit();
    // The log refuses this until every member supports the version.
    return this.#log
      .raiseMachineVersion(version)
      .then(submit, (error: Error) => Promise.reject(this.#storageError(error)));
  }

  #nextWeekStep(lastOlderWrite = this.#machine.lastOlderWrite): Transaction | undefined {
    return this.#week.afterWrite(this.#machine.book, lastOlderWrite, false);
  }

  async #sendWeekStep(): Promise<void> {
    const send = async (step: Transaction | undefined): Promise<unknown> =>
      step && (await this.#enter(step, undefined, () => undefined));
    const step = this.#nextWeekStep();
    try {
      await send(step);
    } catch (error) {
      const { code } = Object((error as Error).cause) as { readonly code?: string };
      if (code !== "RAFT_VERSION_UNSUPPORTED" || step?.version !== BOOK_VERSION) throw error;
      warn(
        `The book cannot go to version ${BOOK_VERSION}, because a member runs an older release or is absent. It tries again in a week, or when you call upgrade().`,
      );
      return void (await send(this.#nextWeekStep(Number.POSITIVE_INFINITY)));
    }
    // The week begins once the book has the version of the previous release.
    if (step?.version === PREVIOUS_BOOK_VERSION) await send(this.#nextWeekStep());
  }

  /** Concurrent calls share one series of ticks. */
  #finishSeason(): Promise<void> {
    // The log may be applying an entry at this moment, so the first tick waits for that to end.
    return (this.#seasonTicks ??= Promise.resolve().then(() => this.#sendSeasonTicks()));
  }

  async #sendSeasonTicks(): Promise<void> {
    try {
      for (let tick = seasonTick(this.#machine.book); tick; tick = seasonTick(this.#machine.book))
        await this.#enter(tick, undefined, () => undefined);
    } finally {
      this.#seasonTicks = undefined;
    }
  }

  #context(): Context {
    const { book } = this.#machine;
    const clock = new BookClock(book, this.#clock);
    return { book, clock, now: clock.now() };
  }

  /** Calls share a barrier until it is sent. One that was sent before a call began would not cover it. */
  #barrier(): Promise<unknown> {
    return (this.#nextBarrier ??= Promise.resolve()
      .then(() => {
        this.#nextBarrier = undefined;
        return this.#log.readBarrier();
      })
      .catch((error: Error) => Promise.reject(this.#storageError(error))));
  }

  #checkOpen(): void {
    if (this.#isClosed)
      throw new BookStorageError("book_closed", "The book is closed, so open it again", this.#failure);
  }

  #storageError(cause: Error & { readonly code?: string; readonly retry?: string }): BookStorageError {
    if (cause.retry !== "safe")
      return new BookStorageError(
        "write_failed",
        "The outcome is unknown, so retry only with the same key",
        cause,
      );
    return cause.code === "RAFT_SHUTDOWN"
      ? new BookStorageError("book_closed", "The book is closed, so open it again", cause)
      : new BookStorageError("storage_busy", "Nothing was done, so retry later", cause);
  }
}
