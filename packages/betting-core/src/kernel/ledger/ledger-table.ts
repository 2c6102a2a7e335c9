// The ledger, in which a row's number is the `seq` that customers see.

import { CAUSE, multipleCauseOf, refersToPayment, refersToSubsidy } from "../base/codes.ts";
import { FixedColumn } from "../base/columns/fixed-column.ts";
import { IntegerColumn } from "../base/columns/integer-column.ts";
import { Marks } from "../base/columns/marks.ts";
import { dropPages } from "../base/columns/page.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { eachRange, type Steps } from "../base/steps.ts";
import { TAG } from "../base/tags.ts";
import type { ArchiveTable } from "../archive/archive-table.ts";
import type { Posting } from "../archive/segment-layout.ts";
import type { SegmentReader } from "../archive/segment-reader.ts";
import type { BetsTable, Field } from "../bets/bets-table.ts";

type LedgerRow = { readonly [Name in keyof LedgerFields]: number };
export type LedgerFields = Readonly<
  Record<"account" | "cause" | "reference" | "balance" | "previous" | "at" | "index", Field>
>;

/**
 * The ledger has one row for each movement of a user's money and for each settled bet. A row takes 15 to 45 bytes.
 *
 * A stake takes none: its row is the bet's row. `stakes` marks those rows, and the columns store all others without
 * gaps. The fields of this class hide that, and read a file for an archived row.
 *
 * - A row stores the balance after it. Its amount is the difference to the account's previous row.
 * - The rows of an account form a chain through `previous`, with falling row numbers.
 * - A settlement reserves rows and writes them later. An unwritten row has the account 0, and some stay so.
 * - A written row never changes, except that `writeBefore` relinks `previous`. So the digest omits that field.
 * - Rows up to the archive's floor are in files. `apply` must not read their fields.
 */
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
  /** The row's account is 0 if the row is not written. */
  readonly account: Field;
  readonly cause: Field;
  /** By its cause, a row refers to a bet, a multiple, a payment or the rule of a gift. Other rows have 0. */
  readonly reference: Field;
  /** The account's balance after the row. */
  readonly balance: Field;
  /** The previous row of the same account, or 0. */
  readonly previous: Field;
  readonly at: Field;
  readonly index: Field;
  /** The digest leaves out stakes, which count in the digest of the bets. */
  readonly digest = new DigestSum();
  /** Newest row; rows are 1 … count. */
  count = 0;

  readonly #bets: BetsTable;
  readonly #hasher: Hasher;
  readonly #archive: ArchiveTable;
  readonly #files: SegmentReader;

  constructor(hasher: Hasher, bets: BetsTable, archive: ArchiveTable, files: SegmentReader) {
    this.#hasher = hasher;
    this.#bets = bets;
    this.#archive = archive;
    this.#files = files;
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
    const archive = this.#archive;
    const join = (name: keyof LedgerFields, ofBet: Field): Field => {
      const column = columns[name];
      return {
        get: (row) => {
          if (row <= archive.floor.ledger) return row === 0 ? 0 : this.#files.posting(row)[name];
          const before = stakes.upTo(row);
          return stakes.has(row) ? ofBet.get(before) : column.get(row - before);
        },
      };
    };
    return {
      account: join("account", bets.account),
      cause: join("cause", { get: () => CAUSE.stake }),
      reference: join("reference", { get: (bet) => bet }),
      balance: join("balance", bets.balance),
      previous: join("previous", bets.previous),
      at: join("at", bets.at),
      index: join("index", bets.index),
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
    this.#put(row, row - this.stakes.upTo(row), written);
  }

  /**
   * Writes a reserved row between a later row of its account and the one before that, unless it is written.
   *
   * @param later a written row that was reserved together with this one, so no stake lies between them
   */
  writeBefore(
    later: number,
    row: number,
    gain: number,
    fields: Omit<LedgerRow, "balance" | "previous">,
  ): void {
    const { columns } = this;
    const { account, cause, reference, at, index } = fields;
    const stakes = this.stakes.upTo(row);
    if (columns.account.get(row - stakes) !== 0) return;
    const previous = columns.previous.get(later - stakes);
    const balance = this.balanceAfter(account, previous) + gain;
    this.#put(row, row - stakes, { account, cause, reference, balance, previous, at, index });
    columns.previous.set(later - stakes, row);
  }

  #put(row: number, place: number, written: LedgerRow): void {
    const { columns } = this;
    columns.account.set(place, written.account);
    columns.cause.set(place, written.cause);
    columns.reference.set(place, written.reference);
    columns.balance.set(place, written.balance);
    columns.previous.set(place, written.previous);
    columns.at.set(place, written.at);
    columns.index.set(place, written.index);
    this.digest.add(this.#hash(row, written));
  }

  /** What the user gained: the difference to the balance of the account's previous row. */
  amountOf(row: number): number {
    if (row <= this.#archive.floor.ledger) return this.#files.posting(row).amount;
    return this.balance.get(row) - this.balanceAfter(this.account.get(row), this.previous.get(row));
  }

  /** Returns the row with its amount and game, or undefined if it is not written. */
  postingOf(row: number): Posting | undefined {
    if (!this.has(row)) return undefined;
    if (row <= this.#archive.floor.ledger) return this.#files.posting(row);
    const { account, cause, reference, balance, previous, at, index } = this.#rowAt(row);
    const hasBet =
      reference !== 0 &&
      cause !== CAUSE.welcome &&
      cause !== CAUSE.credit &&
      cause !== CAUSE.creditReversal &&
      !refersToPayment(cause) &&
      !refersToSubsidy(cause) &&
      multipleCauseOf(cause) === undefined;
    const game = !hasBet ? 0 : this.#bets.game.get(reference);
    const amount = balance - this.balanceAfter(account, previous);
    return { account, game, cause, reference, previous, index, at, balance, amount };
  }

  // `apply` may call the next three methods: for the rows that it asks about, they read no file.

  /** Returns the account's balance after a row. @param row a row of this account, or 0 for the time before its first */
  balanceAfter(account: number, row: number): number {
    const { accounts, floor } = this.#archive;
    if (row <= floor.ledger)
      return row === accounts.row.get(account) ? accounts.balance.get(account) : this.balance.get(row);
    const before = this.stakes.upTo(row);
    return this.stakes.has(row) ? this.#bets.balance.get(before) : this.columns.balance.get(row - before);
  }

  /** Whether the row was written after that log time. It is false for row 0. */
  isNewerThan(row: number, at: number): boolean {
    const { floor } = this.#archive;
    return row > 0 && (row > floor.ledger || floor.at > at) && this.at.get(row) > at;
  }

  isWrittenBy(row: number, index: number): boolean {
    const { floor } = this.#archive;
    return (row > floor.ledger || index <= floor.index) && this.index.get(row) === index;
  }

  /** Frees the rows up to `last`. Call it before the archive's floor rises. */
  dropUpTo(last: number): void {
    const { ledger, bets } = this.#archive.floor;
    if (last === ledger) return;
    this.#eachHash(ledger + 1, last, (hash) => this.digest.remove(hash));
    dropPages(Object.values(this.columns), ledger - bets + 1, last - this.stakes.upTo(last) + 1);
    this.stakes.dropUpTo(last);
  }

  *rehash(): Steps {
    this.digest.reset();
    yield* eachRange(this.#archive.floor.ledger + 1, this.count, (from, to) =>
      this.#eachHash(from, to, (hash) => this.digest.add(hash)),
    );
  }

  #eachHash(first: number, last: number, visit: (hash: Hasher) => void): void {
    const { stakes, columns } = this;
    const { floor } = this.#archive;
    const stakesBefore = first === floor.ledger + 1 ? floor.bets : stakes.upTo(first - 1);
    for (let row = first, place = first - 1 - stakesBefore; row <= last; row++) {
      if (stakes.has(row)) continue;
      const account = columns.account.get(++place);
      if (account === 0) continue;
      const [cause, reference] = [columns.cause.get(place), columns.reference.get(place)];
      const [balance, at, index] = [
        columns.balance.get(place),
        columns.at.get(place),
        columns.index.get(place),
      ];
      visit(this.#hash(row, { account, cause, reference, balance, at, index }));
    }
  }

  /** A written row in memory. */
  #rowAt(row: number): LedgerRow {
    const before = this.stakes.upTo(row);
    const isStake = this.stakes.has(row);
    const { account, balance, previous, at, index } = isStake ? this.#bets : this.columns;
    const place = isStake ? before : row - before;
    return {
      account: account.get(place),
      cause: isStake ? CAUSE.stake : this.columns.cause.get(place),
      reference: isStake ? before : this.columns.reference.get(place),
      balance: balance.get(place),
      previous: previous.get(place),
      at: at.get(place),
      index: index.get(place),
    };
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
