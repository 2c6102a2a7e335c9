// Serves the calls of one instance in rounds. A round catches up, runs the calls that were waiting when it began, and stores
// their entries as one record. If another instance has written first, the calls run again on the newer book.
//
// No call returns before its round has released the lock and taken its snapshot, because a serverless function is frozen
// as soon as it has responded.

import type { Book } from "../../book.ts";
import type { ClockOptions } from "../book-clock.ts";
import { Bookmaker } from "../bookmaker.ts";
import type { Journal, JournalEntry } from "../journal.ts";
import type { Settled } from "../plain-values.ts";
import { hasUnfinishedPayouts } from "../transaction.ts";
import type { UpgradeWeek } from "../upgrade-week.ts";
import { endOfFeed, movementsSince, startOf } from "../wallet/movements.ts";
import { Stakes } from "../wallet/stakes.ts";
import type { Order } from "../wallet/wallet-calls.ts";
import { STAKES_PER_ROUND_MAX, type Wallet, WalletError } from "../wallet/wallet.ts";
import { BookStorageError } from "./book-storage.ts";
import { ATTEMPTS_MAX, lostRaces, RoundAbandoned, type SharedLog } from "./shared-log.ts";
import { ReadOnlyError } from "./storage-extension.ts";
import { checkWaiting } from "./storage-journal.ts";

interface Call {
  readonly run: (bookmaker: Bookmaker) => unknown;
  /** Whether its round takes the lock. A read that turns out to write gets it on its next attempt. */
  isWrite: boolean;
  /** Its stake comes from the wallet. */
  readonly order: Order | undefined;
  /** Its result gets the amounts that the wallet still owes. */
  readonly settles: boolean;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
  attempts: number;
}

/** The result or refusal of a call that has run. */
interface Response {
  readonly result: Promise<unknown>;
  readonly hasWritten: boolean;
  /** It depends on entries of its round, and is void unless they are stored. */
  readonly isTentative: boolean;
}

/** What the calls of one round have done to the book in memory. */
class Round implements Journal {
  readonly entries: JournalEntry[] = [];
  readonly responses = new Map<Call, Response>();
  /** The calls whose callers have no response yet. */
  readonly open: Set<Call>;
  readonly isLocked: boolean;
  readonly week: UpgradeWeek;
  /** A call was about to write, although the round has no lock. */
  needsLock = false;
  hasFailed = false;
  /** Releases the events. Those of a round that fails are never delivered. */
  acknowledge!: () => void;
  readonly #stored = new Promise<void>((resolve) => (this.acknowledge = resolve));

  constructor(calls: readonly Call[], week: UpgradeWeek) {
    this.week = week;
    this.open = new Set(calls);
    this.isLocked = calls.some(({ isWrite }) => isWrite);
  }

  beforeWrite(): void {
    if (this.isLocked) return;
    this.needsLock = true;
    throw new Error("a write needs the lock");
  }

  keep(entries: readonly JournalEntry[]): void {
    for (const entry of entries) this.entries.push(entry);
  }

  stored(): Promise<void> {
    return this.#stored;
  }

  check(): void {}
}

export class SharedBook {
  readonly #log: SharedLog;
  readonly #clock: ClockOptions;
  readonly #week: UpgradeWeek;
  #queue: Call[] = [];
  #waiting = 0;
  #serving: Promise<void> | undefined;
  #isClosed = false;

  constructor(log: SharedLog, clock: ClockOptions, week: UpgradeWeek) {
    this.#week = week;
    this.#log = log;
    this.#clock = clock;
  }

  /** @param isWrite whether the call is worth the storage's lock */
  async call<Result>(
    run: (bookmaker: Bookmaker) => Result,
    isWrite: boolean,
    { order, settles = false }: Partial<Pick<Call, "order" | "settles">> = {},
  ): Promise<Awaited<Result>> {
    if (this.#isClosed) throw new BookStorageError("book_closed", "The book is closed, so open it again");
    checkWaiting(this.#waiting, this.#log.listeners);
    this.#waiting++;
    try {
      return (await new Promise<unknown>((resolve, reject) => {
        this.#queue.push({ run, isWrite, order, settles, resolve, reject, attempts: 0 });
        this.#serving ??= Promise.resolve().then(() => this.#serve());
      })) as Awaited<Result>;
    } finally {
      this.#waiting--;
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#serving;
  }

  async #serve(): Promise<void> {
    while (this.#queue.length > 0) {
      const round = new Round(this.#queue.splice(0, roundLength(this.#queue)), this.#week);
      // A quiet app may not write for a long time. If this fails, the reads still get their responses.
      if (!round.isLocked) await this.#log.wallet?.payDue().catch(() => undefined);
      await this.#play(round);
      let open = [...round.open];
      // Reads get a round of their own, or a stream of failing writes would keep them from their responses.
      if (round.hasFailed && open.some(({ isWrite }) => !isWrite)) {
        const reads = new Round(
          open.filter(({ isWrite }) => !isWrite),
          this.#week,
        );
        open = open.filter(({ isWrite }) => isWrite);
        await this.#play(reads);
        open = [...open, ...reads.open];
      }
      for (const call of open) if (++call.attempts === ATTEMPTS_MAX) call.reject(lostRaces());
      this.#queue = [...open.filter(({ attempts }) => attempts < ATTEMPTS_MAX), ...this.#queue];
    }
    this.#serving = undefined;
  }

  /** The calls that stay open have stored nothing, and can run again. */
  async #play(round: Round): Promise<void> {
    const { entries, open, responses } = round;
    const wallet = round.isLocked ? this.#log.wallet : undefined;
    let hasWon: boolean;
    try {
      hasWon = await this.#log.write(
        (book) => (wallet === undefined ? this.#run(round, book) : this.#runWithWallet(round, book, wallet)),
        round.isLocked,
      );
    } catch (error) {
      return fail(round, error);
    }
    const isStored = hasWon && entries.length > 0;
    if (isStored) {
      // The snapshot catches up first, and the events of that must follow these.
      round.acknowledge();
      await this.#log.compactIfDue();
    }
    for (const [call, { result, isTentative }] of responses) {
      if (isTentative && !isStored) continue;
      call.resolve(result);
      open.delete(call);
    }
  }

  #run(round: Round, book: Book): readonly JournalEntry[] {
    const bookmaker = new Bookmaker(book, this.#clock, round, this.#log.listeners);
    for (const call of round.open) if (!this.#runCall(round, book, call, () => call.run(bookmaker))) break;
    return round.entries;
  }

  /** Whatever is thrown here rolls the wallet back, and drops a book that has changed. */
  async #runWithWallet(round: Round, book: Book, wallet: Wallet): Promise<readonly JournalEntry[]> {
    const { index } = book;
    try {
      const session = wallet.session();
      const start = await startOf(book, session);
      const orders = [...round.open].flatMap(({ order }) => order ?? []);
      const stakes = new Stakes(book, this.#clock, round, this.#log.listeners, session, orders);
      const { bookmaker } = stakes;
      await stakes.collect();
      for (const call of round.open) {
        if (call.order !== undefined) await stakes.takeNext();
        const run = (): unknown => call.run(bookmaker);
        const place = (): unknown => stakes.place(run);
        if (!this.#runCall(round, book, call, call.order === undefined ? run : place))
          throw new RoundAbandoned();
      }
      // The tick before a refused command may have begun payouts, and this call finishes them.
      if (hasUnfinishedPayouts(book, book.at)) bookmaker.changes({ cursor: "now" });
      const { amounts, bets } = movementsSince(book, start, stakes.debits());
      await session.finish(amounts, bets, endOfFeed(book));
      for (const [call, response] of round.responses) {
        const settled = call.settles
          ? ((await response.result.catch(() => undefined)) as Settled)
          : undefined;
        if (settled === undefined) continue;
        const owed = await session.owedTo([
          ...amounts.keys(),
          ...settled.payouts.map(({ customer }) => customer),
          ...("creator" in settled ? [settled.creator as string] : []),
        ]);
        round.responses.set(call, { ...response, result: Promise.resolve({ ...settled, owed }) });
      }
      return round.entries;
    } catch (error) {
      if (book.index !== index) this.#log.discard();
      if (error instanceof RoundAbandoned || error instanceof WalletError) throw error;
      throw new BookStorageError(
        "storage_busy",
        "The wallet's transaction has failed, so nothing was done",
        error,
      );
    }
  }

  /** @returns whether the round can go on */
  #runCall(round: Round, book: Book, call: Call, run: () => unknown): boolean {
    const { entries, responses } = round;
    const [{ index }, before] = [book, entries.length];
    const result = (async () => run())();
    result.catch(() => undefined);
    if (round.needsLock) {
      call.isWrite = true;
      return false;
    }
    // A command that threw half-way has left a book whose digest no replay would reach.
    const isBroken = book.index !== (entries.at(-1)?.index ?? index);
    const isTentative = entries.length > 0 && !isBroken;
    responses.set(call, { result, hasWritten: entries.length > before, isTentative });
    if (!isBroken) return true;
    this.#log.discard();
    entries.length = 0;
    return false;
  }
}

/** A wallet gets its payouts at the end of a round. So a stake that follows another kind of write waits for the next one. */
function roundLength(queue: readonly Call[]): number {
  let [stakes, mayHavePaid] = [0, false];
  for (const [at, { order, isWrite }] of queue.entries()) {
    if (order === undefined) mayHavePaid ||= isWrite;
    else if (mayHavePaid || ++stakes > STAKES_PER_ROUND_MAX) return at;
  }
  return queue.length;
}

/** Rejects the calls of a failed round, except those that may succeed without the others' writes. */
function fail(round: Round, error: unknown): void {
  const { entries, open, responses } = round;
  const stopsOnlyWrites =
    error instanceof WalletError ||
    (error instanceof BookStorageError && error.cause instanceof ReadOnlyError);
  round.hasFailed = true;
  for (const call of open) {
    const isBystander = responses.get(call)?.hasWritten === false;
    if (call.isWrite ? isBystander && entries.length > 0 : isBystander || stopsOnlyWrites) continue;
    call.reject(error);
    open.delete(call);
  }
}
