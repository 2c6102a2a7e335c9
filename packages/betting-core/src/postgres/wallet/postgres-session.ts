// The wallet's side of one locked transaction.

import { BookStorageError } from "../../bookmaker/storage/book-storage.ts";
import { type Amount, type BetRow, WalletError, type WalletSession } from "../../bookmaker/wallet/wallet.ts";
import { sqlStateOf } from "../connection.ts";
import { addAmounts, GROUP_SIZE, type Unpaid } from "./add-amounts.ts";
import { jsonLiteral, literal } from "./literals.ts";
import { isTransient, type StatementRunner } from "./statements.ts";
import { selectGuard, storeBets, type WalletTables } from "./wallet-tables.ts";

/** Other instances wait 20 s for the lock. New amounts get more of that than a retry, which delays an unrelated write. */
const [PAYOUT_BUDGET_MS, RETRY_BUDGET_MS] = [3000, 250];
/** Once stakes have cost a round this long, its other stakes are not tried. */
const TAKES_MS_MAX = 3000;
/** A slower `take` gets several messages for the stakes of a round. A faster one saves those round trips. */
const SLOW_TAKE_MS = 50;
/** The pauses after an amount's failures. The last one repeats. */
const RETRY_SECONDS = [0, 1, 2, 5, 15, 60, 300];

interface Owed extends Amount {
  readonly since?: string;
  readonly attempts?: number;
}

/** What the transaction has read with its lock. */
export interface WalletState {
  readonly cursor: string;
  readonly hasOwed: boolean;
}

/** It outlasts the transactions, so that an instance spends little of its time on retries and messages that fail. */
export interface Pace {
  notBefore: number;
  /** Until then, a read does not look for owed amounts. */
  readsLookFrom: number;
  isTakeSlow: boolean;
}

export class PostgresSession implements WalletSession {
  readonly cursor: string;
  /** For the app, once the transaction is committed. */
  warning: string | undefined;
  readonly runner: StatementRunner;
  readonly #tables: WalletTables;
  readonly #pace: Pace;
  #hasOwed: boolean;
  #takesMs = 0;

  constructor(runner: StatementRunner, tables: WalletTables, pace: Pace, state: WalletState) {
    this.runner = runner;
    this.#tables = tables;
    this.#pace = pace;
    this.cursor = state.cursor;
    this.#hasOwed = state.hasOwed;
  }

  async isGuarded(): Promise<boolean> {
    return (await this.runner.query(selectGuard(this.#tables))).rows.length > 0;
  }

  async collect(customers: readonly string[]): Promise<ReadonlySet<string>> {
    const isDue = performance.now() >= this.#pace.notBefore;
    if (!this.#hasOwed || (!isDue && customers.length === 0)) return new Set();
    const owed =
      await this.#remove(`${namesIn(customers)} union all (select customer from ${this.#tables.owed}
      where retry_at <= clock_timestamp() order by retry_at limit ${isDue ? GROUP_SIZE - customers.length : 0})`);
    // The bettors come first, so that the time is not up before their turn.
    const isBettor = ({ customer }: Amount): number => Number(customers.includes(customer));
    const unpaid = await this.#add(
      owed.sort((one, other) => isBettor(other) - isBettor(one)),
      RETRY_BUDGET_MS,
      isDue,
    );
    if (isDue && unpaid.length > 0) this.#pace.notBefore = performance.now() + 1000;
    return new Set(unpaid.filter(({ amount }) => amount.cents < 0).map(({ amount }) => amount.customer));
  }

  /** Retries a page of owed amounts, whether they are due or not. @returns undefined after the last page */
  async payPage(after: string): Promise<{ readonly last: string; readonly paid: number } | undefined> {
    const owed = await this.#remove(
      `select customer from ${this.#tables.owed} where customer > ${literal(after)} order by customer limit ${GROUP_SIZE}`,
    );
    if (owed.length === 0) return undefined;
    const unpaid = await this.#add(owed, PAYOUT_BUDGET_MS, false);
    const paid = owed.length - unpaid.length;
    // A page whose time was up is tried again, as long as that pays somebody.
    const repeats = paid > 0 && unpaid.some(({ fault }) => fault === undefined);
    return { last: repeats ? after : owed.at(-1)!.customer, paid };
  }

  async take(stakes: readonly Amount[]): Promise<readonly (boolean | Error)[]> {
    if (this.#takesMs > TAKES_MS_MAX)
      return [
        new BookStorageError("storage_busy", "The wallet is too slow, so no bet was placed. Retry later."),
      ];
    const began = performance.now();
    const result = await this.runner.run("take", stakes, this.#pace.isTakeSlow ? TAKES_MS_MAX : undefined);
    const ms = performance.now() - began;
    this.#takesMs += ms;
    this.#pace.isTakeSlow = ms > SLOW_TAKE_MS * (Array.isArray(result) ? result : stakes).length;
    if (Array.isArray(result)) return result.map((cents) => cents !== 0);
    // The error does not say whose it is.
    return stakes.length > 1 ? await this.take(stakes.slice(0, 1)) : [failureOfTake(result)];
  }

  undo(index: number): void {
    this.runner.undo(index);
  }

  async finish(amounts: ReadonlyMap<string, number>, bets: readonly BetRow[], cursor: string): Promise<void> {
    const sums = new Map<string, Owed>();
    for (const [customer, cents] of amounts) if (cents !== 0) sums.set(customer, { customer, cents });
    // A payout can cover a debt, and a correction can cancel a payout that never arrived.
    if (this.#hasOwed && sums.size > 0)
      for (const owed of await this.#remove(namesIn([...sums.keys()])))
        sums.set(owed.customer, { ...owed, cents: owed.cents + sums.get(owed.customer)!.cents });
    await this.#add(
      [...sums.values()].filter(({ cents }) => cents !== 0),
      PAYOUT_BUDGET_MS,
      true,
    );
    if (bets.length > 0) this.runner.defer(storeBets(this.#tables, bets));
    if (cursor !== this.cursor)
      this.runner.defer(`update ${this.#tables.wallet} set cursor = ${literal(cursor)}`);
  }

  async owedTo(customers: readonly string[]): Promise<Amount[]> {
    if (!this.#hasOwed) return [];
    const { rows } = await this.runner.query(
      `select customer, cents::text from ${this.#tables.owed} where customer in (${namesIn(customers)}) order by customer`,
    );
    return (rows as Record<keyof Amount, string>[]).map(({ customer, cents }) => ({
      customer,
      cents: Number(cents),
    }));
  }

  /** Takes the rows of these customers out of the table, sorted by name. `#add` puts back what it cannot add. */
  async #remove(customers: string): Promise<Owed[]> {
    // As text, the values pass by the app's own parsers.
    const { rows } = await this.runner.query(`
      with removed as (delete from ${this.#tables.owed} where customer in (${customers}) returning *)
      select json_build_object('customer', customer, 'cents', cents, 'since', since, 'attempts', attempts)::text as owed
      from removed order by customer`);
    return (rows as readonly { owed: string }[]).map(({ owed }) => JSON.parse(owed) as Owed);
  }

  /** @returns the amounts that stay owed */
  async #add(amounts: readonly Owed[], budgetMs: number, warns: boolean): Promise<Unpaid<Owed>[]> {
    const unpaid = await addAmounts(this.runner, amounts, budgetMs);
    if (unpaid.length === 0) return [];
    this.#hasOwed = true;
    this.#pace.readsLookFrom = 0;
    const rows = unpaid.map(({ amount: { customer, cents, since, attempts = 0 }, fault }) => ({
      customer,
      cents,
      since,
      reason: fault ?? "the time for payouts was up before its turn",
      attempts: fault === undefined ? attempts : attempts + 1,
      pause: fault === undefined ? 0 : RETRY_SECONDS[Math.min(attempts, RETRY_SECONDS.length - 1)],
    }));
    await this.runner.query(`
      insert into ${this.#tables.owed} (customer, cents, reason, since, attempts, retry_at)
      select customer, cents, reason, coalesce(since, now()), attempts, clock_timestamp() + pause * interval '1 s'
      from jsonb_to_recordset(${jsonLiteral(rows)})
        as unpaid (customer text, cents bigint, reason text, since timestamptz, attempts integer, pause integer)`);
    if (warns)
      this.warning = `The wallet could not settle with ${rows.length} of the customers, such as ${JSON.stringify(rows[0]!.customer)}: ${rows[0]!.reason}. Their amounts are kept in ${this.#tables.owed}. Later calls retry them, and so does payOwed(storage).`;
    return unpaid;
  }
}

function namesIn(customers: readonly string[]): string {
  return `select jsonb_array_elements_text(${jsonLiteral(customers)})`;
}

function failureOfTake(cause: Error): Error {
  if (cause instanceof RangeError) return cause;
  if (isTransient(cause))
    return new BookStorageError(
      "storage_busy",
      "The customer's row in the wallet is locked or slow, so no bet was placed. Retry later, and do not await the book while you hold that row",
      cause,
    );
  return sqlStateOf(cause)?.startsWith("22") === true
    ? new RangeError(`The customer or the stake does not fit the wallet's table: ${cause.message}`, { cause })
    : new WalletError(
        "No bet was placed, and a retry will not help, because its stake could not be taken",
        cause,
      );
}
