// Which accounts belong to one person. The book learns only that they do: what they share stays outside of the log.

import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";

export const PERSONS: TableDeclaration = { tag: 110, section: 90, digestPart: "accounts" };

interface PersonRow {
  /** All accounts of the person, this one included, in ascending order. */
  readonly accounts: readonly number[];
  /** Admins have found that these accounts belong to other people. */
  readonly parted: readonly number[];
}

/** Rows are accounts. One that was never linked has none. */
export class PersonsTable extends RecordTable<PersonRow> {
  accountsOf(account: number): readonly number[] {
    return this.get(account)?.accounts ?? [account];
  }

  areParted(one: number, other: number): boolean {
    return this.get(one)?.parted.includes(other) ?? false;
  }

  /** Makes exactly these accounts one person, apart from the accounts in `others`. */
  form(members: readonly number[], others: readonly number[] = []): void {
    const accounts = ascending(members);
    for (const account of accounts) {
      const apart = [...(this.get(account)?.parted ?? []), ...others];
      this.put(account, { accounts, parted: ascending(apart) });
    }
  }
}

function ascending(accounts: readonly number[]): number[] {
  return [...new Set(accounts)].sort((one, other) => one - other);
}
