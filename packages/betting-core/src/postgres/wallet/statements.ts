// Runs the statements on the app's table so that their errors and waits cannot harm the book's transaction.

import type { Amount } from "../../bookmaker/wallet/wallet.ts";
import { type Connection, isLockTimeout, sqlStateOf } from "../connection.ts";
import { RESTORE_TIMEOUTS } from "../locked-transaction.ts";
import type { QueryResult } from "../postgres-pool.ts";
import type { CoinStatements } from "./coin-statements.ts";
import { literal } from "./literals.ts";

type Kind = "take" | "add";

/** The longest wait for a locked row. Below `deadlock_timeout`, the book gives way before PostgreSQL ends the app's transaction. */
export const ROW_WAIT_MS =
  "least(200, ceil(extract(epoch from current_setting('deadlock_timeout')::interval) * 500))";
/** After one full wait, a transaction has a few short ones, and then hardly waits at all. */
const [SHORT_WAIT_MS, SHORT_WAITS_MAX] = [20, 10];
const STATEMENT_MS_MAX = 1000;
const PREPARED = "quorumbook_wallet";
/** With a budget, a message should take this long, and has at most this many times the statements of the previous one. */
const [MESSAGE_MS, GROWTH_MAX] = [500, 8];
/**
 * `statement_timeout` bounds each statement, but not a message, and PostgreSQL is silent until its end. This check fails a
 * message after five seconds, so that it ends before its connection counts as lost.
 */
const CHECK_TIME = "select 1 / (clock_timestamp() < statement_timestamp() + interval '5 s')::integer";
const STATEMENTS_PER_CHECK = 8;

/** Lost connections, deadlocks, a lack of resources, locks, timeouts and shutdowns, and errors of the disk. */
export function isTransient(error: unknown): boolean {
  return /^(08|40|53|55P03|57|58)/.test(sqlStateOf(error) ?? "");
}

/** The statements of one transaction. Each message prepares what it needs and removes it, because no rollback would. */
export class StatementRunner {
  readonly #connection: Connection;
  readonly #statements: CoinStatements;
  readonly #rowWaitMs: number;
  #timeouts = 0;
  /** These end the savepoints of the last run, and are sent with the next message. */
  #closing: string[] = [];
  #hasAppTimeouts = false;
  readonly #deferred: string[] = [];

  constructor(connection: Connection, statements: CoinStatements, rowWaitMs: number) {
    this.#connection = connection;
    this.#statements = statements;
    this.#rowWaitMs = rowWaitMs;
  }

  /**
   * Runs a statement once for each amount. Each `take` has a savepoint, and all of `add` share one.
   *
   * @param budgetMs if given, the amounts go in messages that suit the statement's speed, and none is sent after this time
   * @returns how much of each of the first amounts was moved, which is 0 without a row, or the error after which all are undone
   */
  async run(kind: Kind, amounts: readonly Amount[], budgetMs?: number): Promise<number[] | Error> {
    const waitMs =
      this.#timeouts === 0 ? this.#rowWaitMs : this.#timeouts <= SHORT_WAITS_MAX ? SHORT_WAIT_MS : 1;
    const head = [
      ...this.#closing.splice(0),
      `set local lock_timeout = ${Math.min(waitMs, this.#rowWaitMs)}`,
      `set local statement_timeout = ${STATEMENT_MS_MAX}`,
      "savepoint s0",
    ];
    this.#hasAppTimeouts = true;
    this.#closing = ["release s0"];
    const began = performance.now();
    const changed: number[] = [];
    let size = budgetMs === undefined ? amounts.length : STATEMENTS_PER_CHECK;
    do {
      const sentAt = performance.now();
      const next = amounts.slice(changed.length, changed.length + size);
      const moved = await this.#send(head.splice(0), kind, next, changed.length);
      if (moved instanceof Error) return moved;
      for (const cents of moved) changed.push(cents);
      size = Math.ceil(size * Math.min(GROWTH_MAX, MESSAGE_MS / (performance.now() - sentAt)));
    } while (changed.length < amounts.length && performance.now() - began < budgetMs!);
    return changed;
  }

  /**
   * @param from the place of the first amount in its run
   * @returns what each statement has moved, or the error after which the whole run is undone
   */
  async #send(
    head: readonly string[],
    kind: Kind,
    amounts: readonly Amount[],
    from: number,
  ): Promise<number[] | Error> {
    const body = amounts.flatMap(({ customer, cents }, index) => [
      ...(index > 0 && index % STATEMENTS_PER_CHECK === 0 ? [CHECK_TIME] : []),
      ...(from + index > 0 && kind === "take" ? [`savepoint s${from + index}`] : []),
      `execute ${PREPARED}(${literal(customer)}, ${cents})`,
    ]);
    const results = await this.#connection.attempt(
      [...head, `prepare ${PREPARED} as ${this.#statements[kind]}\n`, ...body, `deallocate ${PREPARED}`].join(
        ";",
      ),
    );
    if (results instanceof Error) {
      if (isLockTimeout(results)) this.#timeouts++;
      this.undo(0);
      const { rows } = await this.query(`select from pg_prepared_statements where name = '${PREPARED}'`);
      if (rows.length > 0) await this.query(`deallocate ${PREPARED}`);
      return results;
    }
    const moved: number[] = [];
    for (const { command, rows } of results.slice(head.length + 1, -1)) {
      if (command !== "UPDATE") continue;
      const { customer, cents } = amounts[moved.length]!;
      const result = (rows[0] as { result: string } | undefined)?.result;
      // To the book, each spelling is another customer, with keys and limits of their own.
      const isMisspelt = kind === "take" && result !== undefined && result !== customer;
      if (rows.length > 1 || isMisspelt) {
        this.undo(0);
        return rows.length > 1
          ? new Error("several rows have this id")
          : new RangeError(
              `Give the customer ${JSON.stringify(customer)} as the wallet's table spells it: ${JSON.stringify(result)}.`,
            );
      }
      moved.push(result === undefined ? 0 : kind === "take" ? cents : Number(result));
    }
    return moved;
  }

  /** Undoes the last run from this savepoint on. */
  undo(index: number): void {
    this.#closing.unshift(`rollback to s${index}`);
  }

  /** Saves a round trip: the next `query` sends these first. No `run` may follow. */
  defer(...statements: string[]): void {
    this.#deferred.push(...statements);
  }

  /** Whether the transaction needs another `query` before any other statement, and before its commit. */
  get hasPending(): boolean {
    return this.#hasAppTimeouts || this.#deferred.length > 0;
  }

  /** Runs the wallet's own statements, with the book's timeouts. @returns the result of the last one */
  query(...statements: string[]): Promise<QueryResult> {
    const head = [...this.#closing.splice(0), ...(this.#hasAppTimeouts ? [RESTORE_TIMEOUTS] : [])];
    this.#hasAppTimeouts = false;
    return this.#connection.query([...head, ...this.#deferred.splice(0), ...statements].join(";"));
  }
}
