// A report by day counts back from the book's present totals. This law watches the accounts as they change, and compares.

import { deepEqual } from "node:assert/strict";
import type { Book } from "../../../src/index.ts";
import { type ReportRow, sumLedger } from "../../../src/queries/accounting/sum-ledger.ts";
import { CUSTOMERS, type Stage, type Watcher } from "./stage.ts";

/** Each comparison reads the whole ledger. */
const EVERY_ENTRIES = 16;

export function ledgerSumsHold(stage: Stage): Watcher {
  const seen = new Map<number, number[]>();
  return {
    afterEntry({ entry }) {
      if (entry.index % EVERY_ENTRIES === 0) seen.set(entry.index, levelsOfAccounts(stage.book));
    },
    atEnd() {
      for (const [index, levels] of seen) {
        const last = lastDay(stage.book, index);
        const reported = [last?.customerFunds ?? 0, last?.debts ?? 0, last?.openStakes ?? 0];
        deepEqual(reported, levels, `the funds, debts and open stakes at entry ${index}`);
      }
    },
  };
}

function levelsOfAccounts(book: Book): number[] {
  let [funds, debts, open] = [0, 0, 0];
  for (const user of CUSTOMERS) {
    const { balance = 0, openStake = 0 } = book.account(user) ?? {};
    funds += Math.max(0, balance);
    debts += Math.max(0, 0 - balance);
    open += openStake;
  }
  return [funds, debts, open];
}

function lastDay(book: Book, index: number): ReportRow | undefined {
  for (const counting = sumLedger(book, { by: "day", index, timeZone: "UTC" }); ;) {
    const step = counting.next();
    if (step.done === true) return step.value.at(-1);
  }
}
