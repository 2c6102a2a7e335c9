// What `apply` and an account's view need from the account's archived rows. 48 bytes an account.

import { FixedColumn } from "../base/columns/fixed-column.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { eachRow, type Steps } from "../base/steps.ts";
import { TAG } from "../base/tags.ts";

export const FLOOR_FIELDS = 6;

export class AccountFloors {
  readonly records = new FixedColumn(Float64Array);
  /** The account's newest archived row; 0 for none. */
  readonly row = this.records.field(FLOOR_FIELDS, 0);
  /** `balance` and `locked` have the values that they had after that row. */
  readonly balance = this.records.field(FLOOR_FIELDS, 1);
  /** How much of the welcome gift must still be staked. For a gift that only results free, it is minus the gift. */
  readonly locked = this.records.field(FLOOR_FIELDS, 2);
  /** The next three fields are copied from the ledger row of the welcome gift. */
  readonly gift = this.records.field(FLOOR_FIELDS, 3);
  readonly openedAt = this.records.field(FLOOR_FIELDS, 4);
  readonly openedIndex = this.records.field(FLOOR_FIELDS, 5);
  readonly digest = new DigestSum();
  readonly #hasher: Hasher;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
  }

  /** Prefetches both ends of each row. @returns a number without meaning */
  touch(accounts: Uint32Array): number {
    const { records } = this;
    let read = 0;
    for (const account of accounts)
      read += records.get(account * FLOOR_FIELDS) + records.get((account + 1) * FLOOR_FIELDS - 1);
    return read;
  }

  /** Takes an account out of the digest while its fields change. */
  unhash(account: number): void {
    if (this.row.get(account) !== 0) this.digest.remove(this.#hash(account));
  }

  hash(account: number): void {
    this.digest.add(this.#hash(account));
  }

  *rehash(accounts: number): Steps {
    this.digest.reset();
    yield* eachRow(1, accounts, (account) => this.hash(account));
  }

  #hash(account: number): Hasher {
    const { values } = this.#hasher;
    for (let at = 0; at < FLOOR_FIELDS; at++) values[at] = this.records.get(account * FLOOR_FIELDS + at);
    values[FLOOR_FIELDS] = account;
    return this.#hasher.numbers(TAG.accountFloor, FLOOR_FIELDS + 1);
  }
}
