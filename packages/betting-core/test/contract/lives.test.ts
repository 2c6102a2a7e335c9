// @module-tag long
// Random lives of a book with fixtures: against the naive book, against a replica, and against the margin.

import { deepStrictEqual } from "node:assert/strict";
import { expect, it } from "vitest";
import {
  type Book,
  type Command,
  checkBook,
  gameId,
  restoreBook,
  unixMillis,
  userId,
} from "../../src/index.ts";
import { betsOn, paced, spelledOut, whole } from "../fixtures.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { answerOf, Desk } from "./desk.ts";
import { NaiveBook } from "./naive-book.ts";
import { RandomLife, USERS } from "./random-life.ts";

const BANKROLL = 200_000;
const newDesk = () => new Desk({ openingBankroll: BANKROLL, rules: {} });
const total = (amounts: readonly number[]) => amounts.reduce((a, b) => a + b, 0);

/** Names the seed and the command if a step fails. */
async function live(seed: number, life: RandomLife, step: (command: Command) => unknown): Promise<void> {
  for (const command of life.commands(3)) {
    try {
      await step(command);
    } catch (cause) {
      throw new Error(`Seed ${seed} failed at ${JSON.stringify(command)}`, { cause });
    }
  }
}

function compareMoney(book: Book, naive: NaiveBook): void {
  for (const user of naive.accounts.keys()) {
    const { balance, withdrawable } = book.account(userId(user))!;
    deepStrictEqual(
      [user, BigInt(balance), BigInt(withdrawable)],
      [user, naive.balance(user), naive.withdrawable(user, BigInt(withdrawable))],
    );
  }
  const table = new Map(
    book.results
      .table()
      .map(({ userId: id, result, staked, bets }) => [id as string, [result, staked, bets]]),
  );
  for (const user of naive.accounts.keys()) {
    const decided = naive.decided(user);
    const staked = total(decided.map(({ bet }) => Number(bet.stake)));
    const result = total(decided.map(({ paid }) => Number(paid))) - staked;
    deepStrictEqual([user, table.get(user) ?? [0, 0, 0]], [user, [result, staked, decided.length]]);
  }
  const { house, debts, deposits, withdrawals } = book.totals();
  deepStrictEqual([BigInt(house), BigInt(debts)], [naive.house(), naive.debts()]);
  expect(BANKROLL + deposits - withdrawals).toBeGreaterThanOrEqual(0);
}

function compareNewestMarkets(desk: Desk, naive: NaiveBook): void {
  for (const [at, market] of [...naive.markets.entries()].slice(-3)) {
    const { status, grades, outcomes } = desk.game(at + 1);
    deepStrictEqual(status, market.status);
    if (status === "settled") deepStrictEqual(grades, market.grades);
    if (status === "open")
      deepStrictEqual(
        outcomes.map(({ cap }) => BigInt(cap)),
        outcomes.map((_, position) => market.cap(position)),
      );
    deepStrictEqual(
      market.bets.map(({ id }) => desk.bet(id).payout?.toString()),
      market.bets.map((bet) => market.paid(bet)?.toString()),
    );
  }
}

it("the naive book agrees with every answer, cap, grade, payout, balance and debt", {
  timeout: PATIENCE_MS,
}, async () => {
  const wanted = [
    "halfWon",
    "halfLost",
    "tie with deduction",
    "placeBet waiting",
    "cashOut accepted",
    "requestCashOut waiting",
    "voidBet margin_exceeded",
    "voidBets accepted",
    "voidFixtureBets accepted",
    "voidSale accepted",
    "recordFacts changes debts",
    "creditCustomer accepted",
    "reverseCredit accepted",
    "reverseCredit invalid_request",
    "reverseCredit insufficient_balance",
    "beginLeadership accepted",
    "writeOff changes debts",
  ];
  const seen = new Set<string>();
  const isMissing = (each: string): boolean => !seen.has(each);
  for (let seed = 1; seed <= budget(100, 5000, 8) || (seed <= 100 && wanted.some(isMissing)); seed++) {
    const desk = newDesk();
    const naive = new NaiveBook(BANKROLL, 10_000);
    await live(seed, new RandomLife(desk, seed, { everything: false, force: seed % 3 === 0 }), (command) => {
      const debts = naive.debts();
      const answer = answerOf(desk.apply(command));
      deepStrictEqual(answer, naive.apply(command, desk.now));
      compareMoney(desk.book, naive);
      compareNewestMarkets(desk, naive);
      seen.add(`${command.type} ${naive.debts() === debts ? answer : "changes debts"}`);
    });
    checkBook(desk.book);
    for (const { grade = "open", deduction } of desk.book.bets({ limit: 200 }).items) {
      seen.add(`${grade.replace(/\d+\/\d+/, "tie")}${deduction === undefined ? "" : " with deduction"}`);
    }
  }
  expect(wanted.filter(isMissing)).toEqual([]);
});

/** Statements, bets and balances are three views of the same money. */
function checkStatements(book: Book): void {
  for (const user of USERS.map(userId)) {
    const { balance = 0, openStake = 0 } = book.account(user) ?? {};
    // The sums by day tell the same story as the bets, also while rows are unwritten.
    const bets = book.bets({ userId: user, limit: 200 }).items;
    const decided = bets.filter(({ status }) => status !== "open" && status !== "void");
    const row = book.results.table().find((each) => each.userId === user);
    deepStrictEqual(
      [row?.result ?? 0, row?.bets ?? 0],
      [total(decided.map(({ payout, stake }) => payout! - stake)), decided.length],
    );
    let rest: number = balance;
    for (const row of book.transactions(user, { limit: 200 }).items) {
      deepStrictEqual(row.balance, rest);
      rest -= row.amount;
    }
    deepStrictEqual(
      total(book.bets({ userId: user, status: "open", limit: 200 }).items.map(({ stake }) => stake)),
      openStake,
    );
  }
  const movements = book.houseStatement({ limit: 200 }).items;
  if (movements.length > 0)
    deepStrictEqual(
      total(movements.map(({ amount }) => amount)) + (movements.at(-1)?.cause === "bankroll" ? 0 : BANKROLL),
      book.totals().house,
    );
}

it("a replica that restarts from snapshots agrees, invariants hold, and repeats move no money", {
  timeout: PATIENCE_MS,
}, async () => {
  for (let seed = 1; seed <= budget(24, 2000, 2); seed++) {
    // Every second book writes its ledger rows slowly, as after the result of a large game.
    const withPace = (book: Book) => (seed % 2 === 0 ? paced(book, seed % 4 === 0 ? 0 : 1, 2) : book);
    const desk = newDesk();
    const book = withPace(desk.book);
    let replica = withPace(newDesk().book);
    const applyToBoth = (command: Command) => {
      const applied = desk.apply(command);
      const copy = replica.apply(command, { index: book.index, at: unixMillis(desk.now) });
      deepStrictEqual(whole(copy).outcome, whole(applied).outcome);
      deepStrictEqual(spelledOut(replica, copy.events).length, spelledOut(book, applied.events).length);
      return applied;
    };
    await live(seed, new RandomLife(desk, seed, { everything: true, force: true }), async (command) => {
      const keyed = command.type === "expire" ? command : { ...command, key: `key-${book.index}` };
      const answer = answerOf(applyToBoth(keyed));
      if (book.index % 5 === 0 && keyed !== command) {
        const { house, balances, bets } = book.totals();
        deepStrictEqual(answerOf(applyToBoth(keyed)), answer);
        expect(book.totals()).toMatchObject({ house, balances, bets });
      }
      if (book.index % 19 === 0) replica = withPace(await restoreBook(replica.snapshot().encode()));
      deepStrictEqual(replica.digestParts(), book.digestParts());
      if (book.index % 3 !== 0) return;
      checkBook(book);
      checkStatements(book);
    });
    deepStrictEqual(replica.history.root(), book.history.root());
    deepStrictEqual(replica.games(), book.games());
    deepStrictEqual(replica.bets(), book.bets());
  }
});

it("without force, no result costs the house more than the margin, under any strategy", {
  timeout: PATIENCE_MS,
}, async () => {
  let atTheMargin = 0;
  for (let seed = 1; seed <= budget(100, 5000, 6); seed++) {
    const desk = newDesk();
    const life = new RandomLife(desk, seed, { everything: true, force: false });
    // A void after the result is tested against that result alone, so a later one may cost more.
    const voidedLate = new Set<number>();
    await live(seed, life, (command) => {
      const { events } = desk.apply(command);
      for (const id of new Set(
        events.flatMap((event) => ("gameId" in event ? [gameId(event.gameId)] : [])),
      )) {
        const game = desk.game(id);
        const isVoid = ["voidBet", "voidBets", "voidFixtureBets", "voidSale"].includes(command.type);
        if (voidedLate.has(id)) continue;
        if (isVoid && game.status === "settled") voidedLate.add(id);
        const bets = betsOn(desk.book, id);
        const loss = bets.some(({ status }) => status === "open")
          ? 0 - (desk.book.settlePreview(id, life.verdict(game))?.bookResult ?? 0)
          : total(bets.map(({ payout, stake }) => payout! - stake));
        const { margin, marginMax = margin } = game.pricing;
        expect(loss).toBeLessThanOrEqual(voidedLate.has(id) ? marginMax : margin);
        if (loss > marginMax - 3) atTheMargin++;
      }
    });
  }
  expect(atTheMargin).toBeGreaterThan(0);
});
