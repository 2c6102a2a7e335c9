// The edges of a month's close. The dense lives check its sums.

import { expect, test } from "vitest";
import { stateOf } from "../../src/all-features/state-of.ts";
import { visitMovements } from "../../src/queries/accounting/visit-movements.ts";
import { MonthClose } from "../../src/queries/accounting/month-close.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { deskWith, match, reason, RESULT } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { readClose } from "./read-close.ts";

const month = (number: number) => ({
  from: START + 30 * DAY * number,
  until: START + 30 * DAY * (number + 1),
});
const HOME_WIN = { state: "final", score: [1, 0] } as const;

test("its log index gives a close again, and a later correction belongs to its own month", () => {
  const desk = deskWith(match([RESULT]));
  desk.place(1, 1, 1_000);
  const early = readClose(desk.book, month(0));
  desk.now = month(0).until - 1;
  desk.record(HOME_WIN);
  const whole = readClose(desk.book, month(0));
  desk.now++;
  desk.record({ state: "final", score: [0, 1] }, { reason });

  expect(early.bets).toMatchObject([{ picks: "1/opt1 @ 2", status: "open", openStake: 1_000 }]);
  expect(readClose(desk.book, { ...month(0), index: early.index })).toEqual(early);
  expect(whole).toMatchObject({ result: -1_000, bets: [{ status: "won", paid: 2_000 }] });
  expect(readClose(desk.book, month(0))).toEqual(whole);
  expect(readClose(desk.book, month(1)).bets).toMatchObject([{ status: "lost", paid: 0, result: 2_000 }]);
  expect(early.bets[0]?.markets).toBe("Arsenal – Chelsea: Result / Arsenal");
  expect([early, whole, readClose(desk.book, month(1))].map(({ bets }) => bets[0]?.settledAt)).toEqual([
    undefined,
    month(1).from - 1,
    month(1).from,
  ]);
  expect(readClose(desk.book, month(2))).toMatchObject({ index: 0, journal: [], bets: [] });
});

test("a withdrawal is owed until it is paid, and again when the bank returns it", () => {
  const desk = deskWith(undefined, {
    rules: { payments: "cashier", welcome: { amount: 900, stakeFirst: false } },
  });
  desk.accept("openAccount", { actor: "alice" });
  desk.accept("requestPayment", { actor: "alice", kind: "withdrawal", amount: 900 });
  const begun = MonthClose.begin(desk.book, month(0))!;
  desk.now = month(1).until - 1;
  desk.accept("confirmPayment", { paymentId: 1, reference: "out" });
  desk.now++;
  desk.accept("failPayment", { paymentId: 1, reason });
  const closings = [0, 1, 2].map((number) => readClose(desk.book, month(number)).closing);
  expect(closings).toMatchObject([
    { balances: 0, unpaidWithdrawals: 900, bank: 0 },
    { balances: 0, unpaidWithdrawals: 0, bank: -900 },
    { balances: 900, unpaidWithdrawals: 0, bank: 0 },
  ]);
  Array.from(begun.count());
  expect(begun.closing).toEqual(closings[0]);
});

test("a close waits for reserved rows, while a copy of the book counts them as they will be", () => {
  const desk = deskWith(match([RESULT]));
  const state = stateOf.get(desk.book)!;
  const { settlements } = state;
  const movements = () => {
    const all: string[] = [];
    Array.from(
      visitMovements(
        state,
        () => false,
        (_, movement) => all.push(JSON.stringify(movement)),
      ),
    );
    return all.sort();
  };
  for (const outcome of [1, 2, 1]) desk.place(1, outcome, 1_000);
  settlements.pace = () => 0;
  desk.record(HOME_WIN);
  desk.accept("deposit", { actor: "alice", amount: 5 });
  const early = movements();
  expect(MonthClose.begin(desk.book, month(0))).toBeUndefined();
  settlements.pace = () => 9;
  desk.tick(desk.now + 1_000);
  expect(readClose(desk.book, month(0)).result).toBe(-1_000);
  expect(movements()).toEqual(early);
});

test("a deletion refuses its months and those in which its bets were open, and changes no later one", () => {
  const desk = new ArchivingDesk();
  desk.policy = { rows: 1 };
  desk.accept("putFixture", match([RESULT], { startsAt: month(2).from }));
  desk.place(1, 1, 1_000);
  desk.age(1);
  desk.accept("deposit", { actor: "alice", amount: 5 });
  desk.age(60);
  desk.record(HOME_WIN);
  desk.age(30);
  desk.accept("deposit", { actor: "alice", amount: 7 });
  const later = readClose(desk.book, month(3));
  desk.age(500);
  expect(desk.accept("forgetArchive", { before: month(1).from, reason }).changed).toBe(true);
  for (const number of [0, 1, 2]) expect(() => readClose(desk.book, month(number))).toThrow(/was deleted/);
  expect(readClose(desk.book, month(3))).toEqual(later);
});
