// The ledger: one row for each movement of a user's money and for each settled bet. A row's number is its sequence.
// Stakes are read from the rows of their bets; all other rows are stored here. A settlement reserves rows and writes
// them later; those that it does not need stay empty.

import { FixedColumn } from "../columns/fixed-column.ts";
import { IntegerColumn } from "../columns/integer-column.ts";
import { Marks } from "../columns/marks.ts";
import { DigestSum } from "../digest/digest-sum.ts";
import type { Hasher } from "../digest/hasher.ts";
import type { BetsTable, Field } from "./bets-table.ts";
import { CAUSE } from "./codes.ts";
import { TAG } from "./tags.ts";

type LedgerRow = { readonly [Name in keyof LedgerFields]: number };
export type LedgerFields = Readonly<
  Record<"account" | "cause" | "reference" | "balance" | "previous" | "at" | "index", Field>
>;

/** 15 bytes a row at best, 45 at worst, and none for a stake. A row that was written is never changed. */
export class LedgerTable implements LedgerFields {
  /** The rows other than stakes, without gaps. */
  readonly columns = {
    account: new FixedColumn(Uint32Array),
    cause: new FixedColumn(Uint8Array),
    reference: new IntegerColumn(),
    balance: new IntegerColumn(),
    previous: new IntegerColumn(),
    at: new IntegerColumn(),
    index: new IntegerColumn(),
  };
  /** Which rows are stakes, in the order of their bets. */
  readonly stakes = new Marks();
  /** 0 if the row is not written. */
  readonly account: Field;
  readonly cause: Field;
  /** The bet that moved the money, or was lost; 0 for deposits and the like. */
  readonly reference: Field;
  /** The account's balance after the row. */
  readonly balance: Field;
  /** Earlier row of the same account, 0 for none. */
  readonly previous: Field;
  readonly at: Field;
  readonly index: Field;
  /** Without stakes, which count in the digest of the bets. */
  readonly digest = new DigestSum();
  /** Newest row; rows are 1 … count. */
  count = 0;

  readonly #bets: BetsTable;
  readonly #hasher: Hasher;

  constructor(hasher: Hasher, bets: BetsTable) {
    this.#hasher = hasher;
    this.#bets = bets;
    ({
      account: this.account,
      cause: this.cause,
      reference: this.reference,
      balance: this.balance,
      previous: this.previous,
      at: this.at,
      index: this.index,
    } = this.joined(this.columns));
  }

  /** Joins the stakes with the given columns into fields of all rows. */
  joined(columns: LedgerFields): LedgerFields {
    const { stakes } = this;
    const bets = this.#bets;
    const join = (ofBet: Field, column: Field): Field => ({
      get: (row) => {
        const before = stakes.upTo(row);
        return stakes.has(row) ? ofBet.get(before) : column.get(row - before);
      },
    });
    return {
      account: join(bets.account, columns.account),
      cause: join({ get: () => CAUSE.stake }, columns.cause),
      reference: join({ get: (bet) => bet }, columns.reference),
      balance: join(bets.balance, columns.balance),
      previous: join(bets.previous, columns.previous),
      at: join(bets.at, columns.at),
      index: join(bets.index, columns.index),
    };
  }

  /** Allocates the row of the next bet's stake. */
  appendStake(): number {
    this.stakes.add(++this.count);
    return this.count;
  }

  append(written: LedgerRow): void {
    this.write(++this.count, written);
  }

  /** Allocates rows that are written later. */
  reserve(rows: number): void {
    this.count += rows;
  }

  /** Whether the row was written. */
  has(row: number): boolean {
    return this.account.get(row) !== 0;
  }

  /** Writes a row that was reserved. */
  write(row: number, written: LedgerRow): void {
    const { columns } = this;
    const place = row - this.stakes.upTo(row);
    columns.account.set(place, written.account);
    columns.cause.set(place, written.cause);
    columns.reference.set(place, written.reference);
    columns.balance.set(place, written.balance);
    columns.previous.set(place, written.previous);
    columns.at.set(place, written.at);
    columns.index.set(place, written.index);
    this.digest.add(this.#hash(row, written));
  }

  /** Changes which row comes before a written row. */
  setPrevious(row: number, previous: number): void {
    this.columns.previous.set(row - this.stakes.upTo(row), previous);
  }

  /** What the user gained: the difference to the balance of the account's previous row. */
  amountOf(row: number): number {
    const previous = this.previous.get(row);
    return this.balance.get(row) - (previous === 0 ? 0 : this.balance.get(previous));
  }

  rehash(): void {
    this.digest.reset();
    for (let row = 1; row <= this.count; row++) {
      if (this.stakes.has(row) || !this.has(row)) continue;
      const [account, cause, reference] = [
        this.account.get(row),
        this.cause.get(row),
        this.reference.get(row),
      ];
      const [balance, at, index] = [this.balance.get(row), this.at.get(row), this.index.get(row)];
      this.digest.add(this.#hash(row, { account, cause, reference, balance, at, index }));
    }
  }

  /** Takes the values as an argument, because reading them back costs more than hashing them. */
  #hash(row: number, written: Omit<LedgerRow, "previous">): Hasher {
    const { values } = this.#hasher;
    values[0] = row;
    values[1] = written.account;
    values[2] = written.cause;
    values[3] = written.reference;
    values[4] = written.balance;
    values[5] = written.at;
    values[6] = written.index;
    return this.#hasher.numbers(TAG.ledger, 7);
  }
}
