// A wallet in the app's own table, whose two statements run inside the book's transactions.

import { type BookStorage, BookStorageError } from "../../bookmaker/storage/book-storage.ts";
import { extensionOf, ReadOnlyError } from "../../bookmaker/storage/storage-extension.ts";
import { type Wallet, WalletError } from "../../bookmaker/wallet/wallet.ts";
import { warn } from "../../bookmaker/warn.ts";
import { sqlStateOf } from "../connection.ts";
import { IS_WRITABLE } from "../locked-transaction.ts";
import type { QueryResult } from "../postgres-pool.ts";
import type { Hold, TableAccess } from "../table-access.ts";
import type { CoinStatements } from "./coin-statements.ts";
import { literal } from "./literals.ts";
import { type Pace, PostgresSession } from "./postgres-session.ts";
import { isTransient, ROW_WAIT_MS, StatementRunner } from "./statements.ts";
import {
  beginWallet,
  createTables,
  PASS_GUARD,
  selectGuard,
  type WalletTables,
  walletTablesOf,
} from "./wallet-tables.ts";

/** What `payOwed` has achieved, in numbers of customers. */
export interface PaidAmounts {
  readonly paid: number;
  /** These are still in the table of owed amounts, which has the reasons. */
  readonly left: number;
}

/**
 * Retries all owed amounts, without waiting for later calls. It is safe to call at any time,
 * and other writes go on in between.
 *
 * @param storage what `postgresStorage` has returned for a `wallet`
 * @throws WalletError; BookStorageError, after which another call is safe
 */
export async function payOwed(storage: BookStorage): Promise<PaidAmounts> {
  const wallet = extensionOf(Object(storage) as BookStorage)?.wallet as Partial<PostgresWallet> | undefined;
  if (wallet?.payOwed === undefined)
    throw new TypeError(
      'payOwed needs the storage that postgresStorage has returned for the option "wallet".',
    );
  try {
    return await wallet.payOwed();
  } catch (cause) {
    if (cause instanceof WalletError) throw cause;
    throw new BookStorageError(
      cause instanceof ReadOnlyError ? "storage_busy" : "write_failed",
      "Some amounts may still be owed, so call payOwed again",
      cause,
    );
  }
}

export class PostgresWallet implements Wallet {
  readonly #access: TableAccess;
  readonly #tables: WalletTables;
  readonly #statements: CoinStatements;
  readonly #pace: Pace = { notBefore: 0, readsLookFrom: 0, isTakeSlow: false };
  readonly #sessions = new WeakMap<Hold, PostgresSession>();
  /** Until a book that knows of the wallet is open, the tables may be missing, and no transaction passes the guard. */
  #isAttached = false;
  #rowWaitMs = 0;

  constructor(access: TableAccess, book: string, statements: CoinStatements) {
    this.#access = access;
    this.#tables = walletTablesOf(book);
    this.#statements = statements;
  }

  async create(cursor: string): Promise<void> {
    const { bets, owed, wallet } = this.#tables;
    try {
      const { connection } = this.#access.held()!;
      const isCopy = (await connection.query(selectGuard(this.#tables))).rows.length > 0;
      await connection.query((isCopy ? beginWallet : createTables)(this.#tables, cursor));
    } catch (cause) {
      if (!isPermanent(cause)) throw new BookStorageError("storage_busy", "The book was not begun", cause);
      throw new WalletError(
        `The book was not begun. The role must own the book's table and create ${bets}, ${owed} and ${wallet}. If those are left from a lost book, restore the whole database`,
        cause,
      );
    }
  }

  async attach(): Promise<void> {
    const { book, wallet } = this.#tables;
    const { rows } = await this.#access
      .read(`select ${ROW_WAIT_MS}::text as wait
        where exists (${selectGuard(this.#tables)}) or to_regclass(${literal(wallet)}) is not null`)
      .catch((cause: unknown) => {
        throw new BookStorageError("storage_unreadable", "The wallet's tables cannot be read", cause);
      });
    if (rows.length === 0)
      throw new WalletError(
        `${book} has a book without a wallet. A wallet begins with a new book, because the earlier bets have no debit. Name a new one with the option "table".`,
      );
    this.#rowWaitMs = Number((rows[0] as { wait: string }).wait);
    this.#isAttached = true;
  }

  session(): PostgresSession {
    const hold = this.#access.held();
    const session = hold && this.#sessions.get(hold);
    if (session === undefined)
      throw new WalletError("A wallet works only inside the lock of postgresStorage.");
    return session;
  }

  /** Runs a statement of the book, whose parameters are a record, in one round trip with what the wallet has left to send. */
  write(hold: Hold, text: string, number: number, bytes: Uint8Array): Promise<QueryResult> {
    const runner = this.#sessions.get(hold)?.runner;
    if (runner?.hasPending !== true) return hold.connection.query(text, [number, bytes]);
    const values = { $1: `${BigInt(number)}`, $2: `decode('${Buffer.from(bytes).toString("hex")}', 'hex')` };
    return runner.query(text.replace(/\$[12]/g, (name) => values[name as keyof typeof values]));
  }

  /** Takes the place of `TableAccess.lock`. It reads the wallet's state in the same round trip, and fails if a table is missing. */
  async lock<Result>(
    work: (hold: Hold, first: readonly QueryResult[]) => Promise<Result>,
    first = "",
  ): Promise<Result> {
    if (!this.#isAttached) return await this.#access.lock(work, first);
    const { bets, owed, wallet } = this.#tables;
    // A deferred trigger would fail the commit, and with it the calls of all customers.
    const begin = `${PASS_GUARD}; set constraints all immediate; lock table ${bets} in access share mode;
      select cursor, (exists (select from ${owed}))::text as owed
      from ${wallet}, set_config('search_path', ${literal(this.#statements.searchPath)}, true)`;
    let session: PostgresSession | undefined;
    const run = async (hold: Hold, results: readonly QueryResult[]): Promise<Result> => {
      const state = results[3]!.rows[0] as { cursor: string; owed: string } | undefined;
      if (state === undefined) throw new WalletError(`${wallet} has lost its row, so ${RESTORE}.`);
      const runner = new StatementRunner(hold.connection, this.#statements, this.#rowWaitMs);
      const read = { cursor: state.cursor, hasOwed: state.owed === "true" };
      this.#sessions.set(hold, (session = new PostgresSession(runner, this.#tables, this.#pace, read)));
      const result = await work(hold, results);
      if (runner.hasPending) await runner.query();
      return result;
    };
    try {
      const result = await this.#access.lock(run, `${begin}; ${first}`);
      if (session?.warning !== undefined) warn(session.warning);
      return result;
    } catch (cause) {
      if (session !== undefined || !isPermanent(cause)) throw cause;
      throw new WalletError(
        `Nothing is written while a table of the book is missing or unusable. Check that ${bets}, ${owed} and ${wallet} exist under these names, and that the role may use them. Only if one is lost, ${RESTORE}`,
        cause,
      );
    }
  }

  async payDue(): Promise<void> {
    const pace = this.#pace;
    if (performance.now() < Math.max(pace.notBefore, pace.readsLookFrom)) return;
    pace.readsLookFrom = performance.now() + LOOK_EVERY_MS;
    const { rows } = await this.#access.read(
      `select from ${this.#tables.owed} where retry_at <= clock_timestamp() and ${IS_WRITABLE} limit 1`,
    );
    if (rows.length > 0) await this.lock(() => this.session().collect([]));
  }

  async payOwed(): Promise<PaidAmounts> {
    if (!this.#isAttached) throw new WalletError("Open the book on this storage before you call payOwed.");
    let paid = 0;
    for (let after = ""; ;) {
      const from = after;
      const page = await this.lock(() => this.session().payPage(from));
      if (page === undefined) break;
      paid += page.paid;
      after = page.last;
    }
    const { rows } = await this.#access.read(`select count(*)::text as count from ${this.#tables.owed}`);
    return { paid, left: Number((rows[0] as { count: string }).count) };
  }
}

/** This spares most reads a round trip. */
const LOOK_EVERY_MS = 1000;

const RESTORE = "restore the whole database from one backup";

function isPermanent(error: unknown): boolean {
  return !isTransient(error) && /^(42|3F)/.test(sqlStateOf(error) ?? "");
}
