// Reads and locks one book's table, and tracks which of its commits PostgreSQL has not confirmed.
//
// A commit that waits for a synchronous standby can be cancelled. Its rows are then visible, although a failover may lose them.
// Any later commit that is confirmed covers them too, because the standby receives the write-ahead log in order.

import { AsyncLocalStorage } from "node:async_hooks";
import { ReadOnlyError } from "../bookmaker/storage/storage-extension.ts";
import { warn } from "../bookmaker/warn.ts";
import type { BookTable } from "./book-table.ts";
import { type Connection, withConnection } from "./connection.ts";
import { lockedTransaction, OWN_SETTINGS } from "./locked-transaction.ts";
import type { PostgresPool, QueryResult } from "./postgres-pool.ts";

/** One transaction that holds the table's lock. */
export interface Hold {
  readonly table: BookTable;
  readonly connection: Connection;
  /** The clock of PostgreSQL. */
  readonly time: () => number;
  isWorking: boolean;
  /** It was rolled back, or its commit is not confirmed. */
  hasFailed: boolean;
  /** The number of the first record that it has written. */
  firstWritten: number | undefined;
}

/**
 * The locks in whose work the caller runs. A call from elsewhere must not join such a transaction: it would read what is not
 * committed, or have its write rolled back after it has returned.
 */
const holds = new AsyncLocalStorage<readonly Hold[]>();

export class TableAccess {
  readonly #pool: PostgresPool;
  readonly #table: BookTable;
  /** A commit of the records from this number on has failed here, and no later one was confirmed. They may exist all the same. */
  #unconfirmedFrom: number | undefined;
  #isOnStandby = false;

  constructor(pool: PostgresPool, table: BookTable) {
    this.#pool = pool;
    this.#table = table;
  }

  /** The lock whose work makes this call. If its connection was lost, the call fails, and takes no other. */
  held(): Hold | undefined {
    return holds.getStore()?.find((hold) => hold.table === this.#table && hold.isWorking);
  }

  /**
   * Runs `work` in a transaction with the lock. Once it resolves, all that `work` has read or written is confirmed.
   *
   * @param first statements that run as soon as the lock is granted, in the same round trip. `work` gets their results
   */
  async lock<Result>(
    work: (hold: Hold, first: readonly QueryResult[]) => Promise<Result>,
    first = "",
  ): Promise<Result> {
    if (this.held() !== undefined)
      throw new Error("lock was called inside its own work, and would wait for itself");
    const table = this.#table;
    let committing: number | undefined;
    let last: Hold | undefined;
    const run = async (
      connection: Connection,
      begun: readonly QueryResult[],
      time: () => number,
    ): Promise<Result> => {
      const hold: Hold = (last = {
        table,
        connection,
        time,
        isWorking: true,
        hasFailed: false,
        firstWritten: undefined,
      });
      const outer = holds.getStore()?.filter(({ isWorking }) => isWorking) ?? [];
      let result: Result;
      try {
        result = await holds.run([...outer, hold], work, hold, begun);
      } finally {
        // The timers that a listener has started during the work still see this hold.
        hold.isWorking = false;
      }
      // A retry may find its write done, and store nothing. Such a commit would not wait for the standby, but after a row lock it does.
      if (hold.firstWritten === undefined)
        await connection.query(`select from ${table.name} order by number desc limit 1 for key share`);
      committing = hold.firstWritten;
      return result;
    };
    try {
      const result = await lockedTransaction(this.#pool, table.key, run, first);
      this.#unconfirmedFrom = undefined;
      return result;
    } catch (error) {
      this.#unconfirmedFrom ??= committing;
      if (last !== undefined) last.hasFailed = true;
      throw error;
    }
  }

  /** Resolves once PostgreSQL has confirmed all records that are visible now. */
  confirm(): Promise<void> {
    return this.lock(() => Promise.resolve());
  }

  /** Runs a query without the lock. Its result shows no write of this instance that is still unconfirmed. */
  async read(text: string): Promise<QueryResult> {
    // The first check saves a download that could not be used. The second catches a commit that has appeared meanwhile.
    if (this.#unconfirmedFrom !== undefined) await this.#confirmFailedCommit();
    const result = await this.#query(text);
    if (this.#unconfirmedFrom !== undefined) await this.#confirmFailedCommit();
    return result;
  }

  async #confirmFailedCommit(): Promise<void> {
    const { rows } = await this.#query(
      `select from ${this.#table.name} where number >= ${this.#unconfirmedFrom} limit 1`,
    );
    if (rows.length === 0) return;
    try {
      await this.confirm();
    } catch (error) {
      // A read-only server can confirm nothing. After a failover it is a standby, which shows only what it has received.
      if (!(error instanceof ReadOnlyError)) throw error;
    }
  }

  async #query(text: string): Promise<QueryResult> {
    const [server, result] = await withConnection(this.#pool, (connection) =>
      connection.queryAll(
        `select pg_is_in_recovery()::text as standby from concat(${OWN_SETTINGS}); ${text}`,
      ),
    );
    const isOnStandby = (server!.rows[0] as { standby: unknown }).standby === "true";
    if (isOnStandby && !this.#isOnStandby)
      warn(
        "The book is reading from a standby of PostgreSQL, so it may miss recent writes, and cannot write. Point the pool at the primary.",
      );
    this.#isOnStandby = isOnStandby;
    return result!;
  }
}
