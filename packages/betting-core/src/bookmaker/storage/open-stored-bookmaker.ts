// Opens a book that lives in its owner's storage.

import type { CommandOf, CommandType } from "../../all-features/commands.ts";
import type { Outcome } from "../../all-features/outcomes.ts";
import type { Book } from "../../book.ts";
import { wrong } from "../../kernel/base/arguments.ts";
import type { RejectedOutcome } from "../../kernel/base/rejected.ts";
import { checkClock, type ClockOptions } from "../book-clock.ts";
import { Bookmaker } from "../bookmaker.ts";
import type { BookmakerEvent } from "../events.ts";
import { ignoredOptions } from "../ignored-options.ts";
import { replayed } from "../journal.ts";
import type { ListQuery } from "../list-query.ts";
import { firstBook, optionReaders, readBackup, upgradeIfDue } from "../open-bookmaker.ts";
import { isOwnKey, OwnKeys } from "../own-keys.ts";
import type {
  BookmakerOptions,
  DetailedResult,
  Match,
  MatchName,
  SettledMatch,
  SingleOrder,
  Ticket,
} from "../plain-values.ts";
import type {
  AnswerOrder,
  LeaderboardRow,
  PositionOrder,
  Question,
  QuestionName,
  QuestionResult,
  QuestionSaleOrder,
  SettledQuestion,
  SoldPosition,
} from "../question-values.ts";
import { UpgradeWeek } from "../upgrade-week.ts";
import {
  checkWalletCall,
  checkWalletOptions,
  coreWithoutBalances,
  orderOf,
  withoutBalances,
} from "../wallet/wallet-calls.ts";
import { warn } from "../warn.ts";
import { type BookStorage, readable } from "./book-storage.ts";
import { contentsOf, partsOf, snapshotRecord } from "./records.ts";
import { SharedBook } from "./shared-book.ts";
import { SharedLog } from "./shared-log.ts";
import { extensionOf } from "./storage-extension.ts";
import { appendRecord, StorageJournal } from "./storage-journal.ts";

import * as plans from "../plans/index.ts";
import * as read from "../readers.ts";

const BACKUP_UNUSED =
  'The storage has a book already, so the backup in "from" was not used. To restore it, give an empty storage.';

const METHODS = [
  "offerMatch",
  "ask",
  "deposit",
  "withdraw",
  "quote",
  "combine",
  "salePrice",
  "sell",
  "account",
  "house",
  "findMatch",
  "matches",
  "findQuestion",
  "questions",
  "customers",
  "leaderboard",
  "betsOn",
  "findBet",
  "bets",
  "save",
  "bet",
  "closeBetting",
  "settle",
  "callOff",
  "apply",
  "changes",
  "upgrade",
  "extendBetting",
  "claimAllowance",
  "credit",
  "startSeason",
  "season",
  "history",
  "positions",
  "chanceHistory",
] as const satisfies readonly (keyof Bookmaker)[];

/**
 * A book with the methods of `Bookmaker`, each of which returns a promise. An act is answered once it is stored, and no answer
 * shows an act that is not. Each method can also reject with a `BookStorageError`.
 */
export type StoredBookmaker = {
  readonly [Name in Exclude<
    keyof Bookmaker,
    | "core"
    | "subscribe"
    | "bet"
    | "sell"
    | "closeBetting"
    | "settle"
    | "callOff"
    | "apply"
    | "customers"
    | "leaderboard"
    | "matches"
    | "questions"
    | "bets"
  >]: (...given: Parameters<Bookmaker[Name]>) => Promise<Awaited<ReturnType<Bookmaker[Name]>>>;
} & {
  /** Takes a bet on an answer or on one pick. */
  bet(order: AnswerOrder | SingleOrder): Promise<Ticket>;
  /** Sells a position, or a part of it. */
  sell(order: PositionOrder): Promise<SoldPosition>;
  /** Sells all that a customer holds on a question. */
  sell(order: QuestionSaleOrder): Promise<SoldPosition>;
  /** Sells a bet, or a part of it. */
  sell(...given: Parameters<Bookmaker["sell"]>): Promise<Ticket>;
  /** Ends the betting on a question. */
  closeBetting(order: { readonly question: QuestionName }): Promise<Question>;
  /** Ends the betting on a match. */
  closeBetting(order: { readonly match: MatchName }): Promise<Match>;
  /** Pays the bets on a question. */
  settle(result: QuestionResult): Promise<SettledQuestion>;
  /** Decides a match, and pays its bets. */
  settle(result: DetailedResult): Promise<SettledMatch>;
  /** Returns all stakes on a question. */
  callOff(order: {
    readonly question: QuestionName;
    readonly reason?: string;
    readonly undoCorrection?: number;
  }): Promise<Question>;
  /** Calls a match off. */
  callOff(order: {
    readonly match: MatchName;
    readonly winner?: string;
    readonly reason?: string;
    readonly undoCorrection?: number;
  }): Promise<Match>;
  /** Lists a page of matches, earliest start first. */
  matches(query: ListQuery<Match["status"]> | { readonly limit?: number }): Promise<Match[]>;
  /** Lists all matches, earliest start first. */
  matches(...none: []): Promise<Match[]>;
  /** Lists a page of questions, newest first. */
  questions(
    query: ListQuery<Question["status"]> | Omit<ListQuery<Question["status"]>, "after">,
  ): Promise<Question[]>;
  /** Lists all questions, newest first. */
  questions(...none: []): Promise<Question[]>;
  /** Lists a page of a customer's bets, newest first. */
  bets(customer: string, query: ListQuery<Ticket["status"]> | { readonly limit?: number }): Promise<Ticket[]>;
  /** Lists all bets of a customer, newest first. */
  bets(...given: [customer: string]): Promise<Ticket[]>;
  /** Lists a page of the customers' names, sorted. */
  customers(query: {
    readonly limit?: number;
    readonly after?: string | null | undefined;
  }): Promise<string[]>;
  /** Lists the names of all customers, sorted. */
  customers(...none: []): Promise<string[]>;
  /** Ranks the customers by their profit in one season, or lists only the first `limit` rows. */
  leaderboard(query: { readonly season?: number; readonly limit?: number }): Promise<LeaderboardRow[]>;
  /** Ranks the customers by their profit over all time. */
  leaderboard(...none: []): Promise<LeaderboardRow[]>;
  /** Applies a command that has no method here. */
  apply<Type extends CommandType>(command: CommandOf<Type>): Promise<Exclude<Outcome<Type>, RejectedOutcome>>;
  /** Reads the book behind it, for the queries that have no method here. Do not use `core` after `read` has returned or awaited. */
  query<Result>(read: (core: Book) => Result): Promise<Awaited<Result>>;
  /** Calls the listener with what each stored act has changed. The function that it returns ends that. */
  subscribe(listener: (event: BookmakerEvent) => unknown): () => void;
  /** Takes no more calls, and waits for the writes that are under way. A program that ends without it loses no answered act. */
  close(): Promise<void>;
};

/**
 * Opens a `Bookmaker` in your own storage, or begins one there. The amounts and `from`, which takes the bytes of `save`, count only
 * while the storage is empty. With `shared: true`, several instances can use the storage at once, and every call sees all
 * that any of them has acknowledged. That is the default if the storage has a `lock`.
 *
 * @throws BookStorageError; WalletError; TypeError or RangeError that names the option
 */
export async function openStoredBookmaker(
  options: BookmakerOptions & {
    readonly storage: BookStorage;
    readonly from?: Uint8Array;
    readonly shared?: boolean;
  },
): Promise<StoredBookmaker> {
  const { secret, ...clock } = read.argumentOf("openStoredBookmaker", options, {
    storage: readStorage,
    from: readBackup,
    shared: read.flag,
    ...optionReaders(),
  });
  const { storage, shared, ...ofNewBook } = options;
  const hasWallet = extensionOf(storage)?.wallet !== undefined;
  if (hasWallet) checkWalletOptions(options);
  await readable(() => extensionOf(storage)?.prepare(options.from !== undefined));
  const week = new UpgradeWeek(clock);
  if (shared ?? storage.lock !== undefined) {
    const storageTime = options.clock === undefined ? () => extensionOf(storage)?.time() : undefined;
    return await openShared(new SharedLog(storage, secret), ofNewBook, { ...clock, storageTime }, week);
  }
  const records = await readable(async () => [...(await storage.read())]);
  let contents = await readable(() => contentsOf(records));
  let number = records.at(-1)?.number ?? 0;
  if (contents === undefined) {
    const first = await firstBook(ofNewBook);
    contents = { snapshot: await first.save(), entries: [], digest: first.core.digest() };
    for (const part of partsOf(snapshotRecord(contents.snapshot, contents.digest)))
      await appendRecord(storage, ++number, part);
  } else if (options.from !== undefined) warn(BACKUP_UNUSED);
  const book = await readable(replayed.bind(undefined, contents, secret));
  for (const warning of ignoredOptions(book, options)) warn(warning);
  const journal = new StorageJournal(storage, book, contents, number, week);
  const bookmaker = new Bookmaker(book, clock, journal, journal.listeners);
  await journal.answer(() => upgradeIfDue(bookmaker, week));
  return {
    ...asyncMethods((name, call) => {
      const isWrite = isWriting(name);
      return (...given) =>
        journal.answer(() => call(bookmaker, given), isWrite, isOwnKey(Reflect.get(Object(given[0]), "key")));
    }, keysOf(storage)),
    query: (reader) => journal.answer(() => reader(book)),
    subscribe: (listener) => bookmaker.subscribe(listener),
    close: () => journal.close(),
  };
}

/** An unshared book closes after a failed write, so its retry reaches the next book on that storage. */
const ownKeys = /* @__PURE__ */ new WeakMap<BookStorage, OwnKeys>();

function keysOf(storage: BookStorage): OwnKeys {
  if (!ownKeys.has(storage)) ownKeys.set(storage, new OwnKeys());
  return ownKeys.get(storage)!;
}

async function openShared(
  log: SharedLog,
  options: Parameters<typeof firstBook>[0],
  clock: ClockOptions,
  week: UpgradeWeek,
): Promise<StoredBookmaker> {
  const { book, isNew } = await log.open(
    async () => (await firstBook(options)).core,
    () => checkClock(clock),
  );
  if (!isNew && options.from !== undefined) warn(BACKUP_UNUSED);
  for (const warning of ignoredOptions(book, options)) warn(warning);
  const shared = new SharedBook(log, clock, week);
  // An instance that cannot write, as on a standby, still reads. The next write upgrades the book then.
  if (week.dueVersion(book) !== undefined)
    await shared.call((bookmaker) => upgradeIfDue(bookmaker, week), true).catch(() => undefined);
  if (log.wallet !== undefined) return withWallet(shared, log);
  return {
    ...asyncMethods((name, call) => {
      const isWrite = isWriting(name);
      return (...given) => shared.call((bookmaker) => call(bookmaker, given), isWrite);
    }),
    query: (reader) => shared.call(({ core }) => reader(core), false),
    subscribe: (listener) => log.listeners.add(listener),
    close: () => shared.close(),
  };
}

function withWallet(shared: SharedBook, log: SharedLog): StoredBookmaker {
  return {
    ...asyncMethods((method, plainCall) => {
      const [isWrite, call] = [isWriting(method), withoutBalances(method, plainCall)];
      return async (argument, ...rest) => {
        checkWalletCall(method, argument);
        const order = orderOf(method, argument);
        if (order === undefined)
          return await shared.call((bookmaker) => call(bookmaker, [argument, ...rest]), isWrite, {
            settles: method === "settle",
          });
        return await shared.call((bookmaker) => call(bookmaker, [order.argument]), true, { order });
      };
    }),
    query: (reader) => shared.call(({ core }) => reader(coreWithoutBalances(core)), false),
    subscribe: (listener) =>
      log.listeners.add(
        typeof listener === "function" ? (event) => event.type !== "balance" && listener(event) : listener,
      ),
    close: () => shared.close(),
  };
}

/** `changes` and `salePrice` write only if a tick is due. */
function isWriting(method: string): boolean {
  return method in plans && method !== "changes" && method !== "salePrice";
}

/** Makes the asynchronous form of each method. @param methodOf gets the name, and a function that calls the synchronous form */
export function asyncMethods(
  methodOf: (
    name: string,
    call: (bookmaker: Bookmaker, given: unknown[]) => unknown,
  ) => (...given: unknown[]) => Promise<unknown>,
  keys: OwnKeys = new OwnKeys(),
): Omit<StoredBookmaker, "query" | "subscribe" | "close"> {
  const methods = METHODS.map((name) => [
    name,
    keys.around(
      name,
      methodOf(name, (bookmaker, given) => (bookmaker[name] as (...all: unknown[]) => unknown)(...given)),
    ),
  ]);
  return Object.fromEntries(methods) as Pick<StoredBookmaker, (typeof METHODS)[number]>;
}

function readStorage(value: unknown, name: string): void {
  if (
    ["read", "append", "replace"].some((method) => typeof Reflect.get(Object(value), method) !== "function")
  )
    throw wrong(name, "an object with the methods read, append and replace", value);
}
