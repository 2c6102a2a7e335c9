// Accounts: one row a user. Row 0 means "no account".

import { FixedColumn } from "../base/columns/fixed-column.ts";
import { ObjectColumn } from "../base/columns/object-column.ts";
import { PackedColumn } from "../base/columns/packed-column.ts";
import { PAGE_MASK, pageOf } from "../base/columns/page.ts";
import type { Scatter } from "../base/columns/scatter.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { eachRow, type Steps } from "../base/steps.ts";
import { TAG } from "../base/tags.ts";
import type { UserId } from "../base/units.ts";
import type { Limits } from "../base/values.ts";
import { hashLimits } from "./hash-limits.ts";
import { NameIndex } from "./name-index.ts";

/** A user's limits in force and those that will replace them. Replaced as a whole, never changed in place. */
export interface LimitsRecord {
  readonly current: Limits;
  readonly pending?: { readonly limits: Limits; readonly at: number; readonly needsConfirmation?: true };
}

const FIELDS = 4;

/** An account takes 32 bytes, plus its name and its place in the index of names. */
export class AccountsTable {
  /** Holds the next four fields side by side, so that a bet costs one cache miss. */
  readonly records = new FixedColumn(Float64Array);
  readonly balance = this.records.field(FIELDS, 0);
  readonly openStake = this.records.field(FIELDS, 1);
  /**
   * The account's newest written ledger row. It is the account's `seq`, unless a pending settlement owes it a newer
   * row.
   */
  readonly lastPosting = this.records.field(FIELDS, 2);
  /** The ledger row of the welcome gift. Its time and log index are those of the account's opening. */
  readonly opening = this.records.field(FIELDS, 3);
  readonly names = new ObjectColumn<UserId>();
  readonly limits = new PackedColumn<LimitsRecord>();
  /** The digest of names and limits. */
  readonly texts = new DigestSum();
  /** The digest of balances and open stakes: a weighted sum, which is cheap to update. */
  readonly weighed = new DigestSum();
  /** A book of version 1 has these hashes of the rows in its digest instead of `weighed`. Later versions drop them. */
  hashed: DigestSum | undefined = new DigestSum();
  /** Newest row; rows are 1 … count. */
  count = 0;
  /** The sum of all balances below 0, as a positive amount. It is derived from the rows. */
  debts = 0;
  /** The sum of all open stakes. It is derived too. */
  openStakes = 0;

  readonly #hasher: Hasher;
  readonly #index: NameIndex;

  constructor(hasher: Hasher, scatter: Scatter) {
    this.#hasher = hasher;
    this.#index = new NameIndex(this.names, hasher, scatter);
  }

  /** @returns the row, or 0 */
  find(id: UserId): number {
    return this.#index.find(id);
  }

  /** Prefetches rows. @returns a number without meaning */
  touch(rows: Uint32Array, count: number): number {
    let read = 0;
    for (let at = 0; at < count; at++) {
      const first = (rows[at] as number) * FIELDS;
      const page = this.records.page(pageOf(first));
      // A page does not begin with a cache line, so a row may lie in two.
      if (page !== undefined)
        read += (page[first & PAGE_MASK] as number) + (page[(first & PAGE_MASK) + 2] as number);
    }
    return read;
  }

  /** The balances as they are now, whatever is written afterwards. */
  freezeBalances(): (row: number) => number {
    const pages = this.records.freeze();
    return (row) => pages[pageOf(row * FIELDS)]?.[(row * FIELDS) & PAGE_MASK] ?? 0;
  }

  get digest(): DigestSum {
    return this.texts.plus(this.hashed ?? this.weighed);
  }

  nameOf(row: number): UserId {
    return this.names.get(row) as UserId;
  }

  /** Adds an empty account. @returns its row */
  open(id: UserId): number {
    const row = ++this.count;
    this.names.set(row, id);
    this.index(row, id);
    this.balance.set(row, 0);
    this.texts.add(this.#hashName(row));
    this.hashed?.add(this.#hash(row));
    return row;
  }

  /** Makes the name findable. Both opening and restoring an account call this. */
  index(row: number, id: UserId): void {
    this.#index.insert(id, row);
  }

  /** Changes balance, open stake and newest ledger row at once. */
  update(row: number, balance: number, openStake: number, posting: number): void {
    this.hashed?.remove(this.#hash(row));
    const page = this.records.writable(row * FIELDS);
    const at = (row * FIELDS) & PAGE_MASK;
    const before = page[at] as number;
    if (balance < 0 || before < 0) this.debts += Math.min(0, before) - Math.min(0, balance);
    const opened = openStake - (page[at + 1] as number);
    this.openStakes += opened;
    this.#weigh(row, balance - before, opened);
    page[at] = balance;
    page[at + 1] = openStake;
    page[at + 2] = posting;
    this.hashed?.add(this.#hash(row));
  }

  /** Works like `update`, but takes the changes of balance and open stake. @returns the new balance */
  move(row: number, amount: number, openStake: number, posting: number): number {
    const page = this.records.readable(row * FIELDS);
    const at = (row * FIELDS) & PAGE_MASK;
    const balance = (page[at] as number) + amount;
    this.update(row, balance, (page[at + 1] as number) + openStake, posting);
    return balance;
  }

  setLimits(row: number, record: LimitsRecord): void {
    if (this.limits.get(row) !== undefined) this.texts.remove(this.#hashLimits(row));
    this.limits.set(row, record);
    this.texts.add(this.#hashLimits(row));
  }

  *rehash(): Steps {
    this.texts.reset();
    this.debts = 0;
    this.openStakes = 0;
    this.weighed.reset();
    this.hashed?.reset();
    yield* eachRow(1, this.count, (row) => {
      this.texts.add(this.#hashName(row));
      if (this.limits.get(row) !== undefined) this.texts.add(this.#hashLimits(row));
      this.debts -= Math.min(0, this.balance.get(row));
      this.openStakes += this.openStake.get(row);
      this.#weigh(row, this.balance.get(row), this.openStake.get(row));
      this.hashed?.add(this.#hash(row));
    });
  }

  /** Adds the changes of an account's balance and open stake to the digest. */
  #weigh(row: number, balance: number, openStake: number): void {
    const { weighed } = this;
    const weight = Math.imul(row, 0x9e3779b1) | 1;
    weighed.low = (weighed.low + Math.imul(weight, balance)) | 0;
    weighed.high = (weighed.high + Math.imul(weight, openStake)) | 0;
  }

  #hash(row: number): Hasher {
    const { values } = this.#hasher;
    values[0] = row;
    values[1] = this.balance.get(row);
    values[2] = this.openStake.get(row);
    values[3] = this.lastPosting.get(row);
    return this.#hasher.numbers(TAG.account, 4);
  }

  #hashName(row: number): Hasher {
    return this.#hasher.start(TAG.accountName).word(row).text(this.nameOf(row)).finish();
  }

  #hashLimits(row: number): Hasher {
    return hashLimits(this.#hasher, row, this.limits.get(row) as LimitsRecord);
  }
}
