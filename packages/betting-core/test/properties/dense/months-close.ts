// A close counts back from the present. This law notes what the book showed at each month's end, sums the customers'
// statements, and compares both once all corrections are in and the archive has taken its rows.

import { deepEqual, equal } from "node:assert/strict";
import type { Book, TransactionView } from "../../../src/index.ts";
import { CLOSE_ACCOUNTS } from "../../../src/queries/accounting/sheet.ts";
import { readClose } from "../../months/read-close.ts";
import { CUSTOMERS, MINUTE, type Stage, type Watcher } from "./stage.ts";

/** A life is short, so its months are too. */
const MONTH_MS = 6 * MINUTE;

type Close = ReturnType<typeof readClose>;
type Shown = ReturnType<typeof shownBy>;

export function monthsClose(stage: Stage): Watcher {
  const ends = new Map<number, Shown>();
  return {
    afterEntry({ entry, applied }) {
      if (applied.outcome.status !== "rejected") ends.set(entry.at - (entry.at % MONTH_MS), shownBy(stage));
    },
    atEnd() {
      const rows = allRowsOf(stage.book);
      let opening = { balances: 0, unpaidWithdrawals: 0, openStakes: 0, house: 0, bank: 0, debts: 0 };
      for (const [from, shown] of ends) {
        const until = from + MONTH_MS;
        const close = readClose(stage.book, { from, until });
        deepEqual(close.opening, opening, "a month opens as the last one closed");
        deepEqual(close.closing, shown.balances);
        checkMovements(
          close,
          rows.filter(({ at }) => at >= from && at < until),
        );
        checkBets(
          close,
          shown,
          rows.filter(({ at }) => at < until),
          from,
        );
        opening = close.closing;
      }
    },
  };
}

function shownBy(stage: Stage) {
  const { held = 0, deposits, chargebacks = 0, withdrawals } = stage.book.totals();
  const accounts = CUSTOMERS.flatMap((user) => stage.book.account(user) ?? []);
  const [balances, openStakes] = [sum(accounts, "balance"), sum(accounts, "openStake")];
  const debts =
    0 -
    sum(
      accounts.filter(({ balance }) => balance < 0),
      "balance",
    );
  const bank = deposits - chargebacks - withdrawals;
  const house = bank - balances - held - openStakes;
  return {
    balances: { balances, unpaidWithdrawals: held, openStakes, house, bank, debts },
    single: stage.singles(),
    multiple: stage.multiples(),
  };
}

function checkMovements({ opening, lines, closing, journal }: Close, rows: readonly TransactionView[]): void {
  for (const account of CLOSE_ACCOUNTS) {
    equal(opening[account] + sum(Object.values(lines), account), closing[account], account);
    for (const [line, amounts] of Object.entries(lines))
      equal(
        sum(
          journal.filter((entry) => entry.line === line),
          account,
        ),
        amounts[account],
        `the journal's ${line}`,
      );
  }
  for (const [line, { balances }] of Object.entries(lines))
    equal(
      balances,
      sum(
        rows.filter((row) => naiveLine(row, rows) === line),
        "amount",
      ),
      line,
    );
}

function naiveLine(row: TransactionView, rows: readonly TransactionView[]): string {
  const { cause, amount, betId, multipleId, credit, index, seq } = row;
  if (credit) return amount < 0 ? "creditsReversed" : "credits";
  if (cause === "welcome") return "gifts";
  if (cause === "deposit" && amount < 0) return "chargebacks";
  if (cause === "adjustment")
    return (betId ?? multipleId ?? row.subsidy) === undefined ? "writeOffs" : "corrections";
  // A stake at corrected odds counts as the void right before it does.
  const voided = cause === "stake" && rows.find((each) => each.index === index && each.seq === seq - 1);
  return voided ? naiveLine(voided, rows) : `${cause}s`;
}

function checkBets(close: Close, shown: Shown, rows: readonly TransactionView[], from: number): void {
  for (const kind of ["single", "multiple"] as const)
    for (const { id, status } of shown[kind]) {
      const own = rows.filter((row) => row[kind === "single" ? "betId" : "multipleId"] === id);
      const listed = close.bets.find((bet) => bet.kind === kind && bet.id === id);
      if (listed === undefined && status !== "open" && own.every(({ at }) => at < from)) continue;
      deepEqual(
        [kind, id, listed?.status, listed && listed.paid - listed.stake],
        [kind, id, kind === "single" || status === "open" ? status : "settled", sum(own, "amount")],
      );
    }
  deepEqual(
    close.openBets,
    close.bets.filter(({ status }) => status === "open"),
  );
  // A life has at most one subsidy, which is no bet.
  const [returns, [paid]] = ["back", "out"].map((way) =>
    rows.filter(({ subsidy, cause }) => subsidy && (cause === "stake") === (way === "out")),
  ) as [TransactionView[], TransactionView[]];
  const subsidy = 0 - (paid?.amount ?? 0);
  const ofMonth = returns.filter(({ at }) => at >= from);
  const lost = (ofMonth.some(({ cause }) => cause === "payout") ? subsidy : 0) - sum(ofMonth, "amount");
  const open = returns.length === 0 ? subsidy : 0;
  equal(sum(close.openBets, "openStake") + open, close.closing.openStakes, "the open bets");
  equal(sum(close.bets, "result") + lost, close.result, "the results of the bets");
}

function allRowsOf(book: Book): TransactionView[] {
  return CUSTOMERS.flatMap((user) => {
    const pages = [book.transactions(user)];
    for (const { nextCursor: cursor } of pages)
      if (cursor !== null) pages.push(book.transactions(user, { cursor }));
    return pages.flatMap(({ items }) => items);
  });
}

function sum<Field extends string>(
  items: readonly Readonly<Record<NoInfer<Field>, number>>[],
  field: Field,
): number {
  return items.reduce((total, item) => total + item[field], 0);
}
