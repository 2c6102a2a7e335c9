// The terms of each account, with a quick way past the millions that are verified.

import { SumColumn } from "../../kernel/base/columns/sum-column.ts";
import { RecordTable } from "../../kernel/snapshot/record-table.ts";
import type { CustomerTerms } from "./terms.ts";

const BLOCK = 128;

export class TermsTable extends RecordTable<CustomerTerms> {
  /** For each block of accounts, how many somebody has verified or declined. No row is ever removed. */
  readonly #decided = new SumColumn();

  override restore(account: number, terms: CustomerTerms): void {
    this.#decided.add(blockOf(account), Number(isDecided(terms)) - Number(isDecided(this.get(account))));
    super.restore(account, terms);
  }

  /** Yields the accounts that nobody has verified or declined, from this one downwards. */
  *undecided(newest: number): Generator<number> {
    for (let account = newest; account > 0; account--) {
      if (this.#decided.get(blockOf(account)) === BLOCK) account = blockOf(account) * BLOCK;
      else if (!isDecided(this.get(account))) yield account;
    }
  }
}

function blockOf(account: number): number {
  return Math.floor(account / BLOCK);
}

function isDecided(terms: CustomerTerms | undefined): boolean {
  return terms?.verified !== undefined;
}
