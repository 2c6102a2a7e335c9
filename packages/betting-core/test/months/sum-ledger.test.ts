// A report by day from a first day on. The dense lives check its levels.

import { expect, test, vi } from "vitest";
import { stateOf } from "../../src/all-features/state-of.ts";
import type { Book } from "../../src/index.ts";
import { dateReader, sumLedger } from "../../src/queries/accounting/sum-ledger.ts";
import { deskWith, match, reason, RESULT } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";

const day = (number: number): string => dateReader("UTC")(START + number * DAY);
const begin = (book: Book, from?: string) =>
  sumLedger(book, { by: "day", index: book.index, timeZone: "UTC", from });

function finish(counting: ReturnType<typeof begin>) {
  for (;;) {
    const step = counting.next();
    if (step.done === true) return step.value;
  }
}

test("it reads only one row from before its first day", () => {
  const desk = deskWith(match([RESULT]));
  for (let bets = 0; bets < 20; bets++) desk.place(1, 1, 100);
  desk.now += DAY;
  desk.accept("deposit", { actor: "alice", amount: 5 });
  const whole = finish(begin(desk.book));
  const read = vi.spyOn(stateOf.get(desk.book)!.ledger, "postingOf");
  expect(finish(begin(desk.book, day(1)))).toEqual(whole.slice(1));
  expect(whole[1]).toMatchObject({ deposits: 5, openStakes: 2_000 });
  expect(read).toHaveBeenCalledTimes(2);
});

test("it has the payments that wait since an earlier day, and none of the entries between its steps", () => {
  const desk = deskWith(undefined, {
    rules: { payments: "cashier", welcome: { amount: 900, stakeFirst: false } },
  });
  desk.accept("openAccount", { actor: "alice" });
  for (const amount of [500, 300])
    desk.accept("requestPayment", { actor: "alice", kind: "withdrawal", amount });
  desk.now += DAY;
  desk.accept("confirmPayment", { paymentId: 1, reference: "out" });
  desk.accept("requestPayment", { actor: "alice", kind: "deposit", amount: 70 });
  const counting = begin(desk.book, day(1));
  expect(counting.next().done).toBe(false);
  desk.accept("failPayment", { paymentId: 2, reason });
  desk.accept("confirmPayment", { paymentId: 3, reference: "in" });
  expect(finish(counting)).toMatchObject([
    { key: day(1), withdrawals: 500, held: 300, requested: 70, deposits: 0, customerFunds: 100 },
  ]);
});

test("it counts the rows that a settlement has only reserved", () => {
  const desk = deskWith(match([RESULT]));
  const { settlements } = stateOf.get(desk.book)!;
  for (const outcome of [1, 2, 1]) desk.place(1, outcome, 1_000);
  settlements.pace = () => 0;
  desk.now += DAY;
  desk.record({ state: "final", score: [1, 0] });
  const early = finish(begin(desk.book, day(1)));
  settlements.pace = () => 9;
  desk.tick(desk.now + 1_000);
  expect(early).toMatchObject([{ settledResult: -1_000, openStakes: 0 }]);
  expect(finish(begin(desk.book, day(1)))).toEqual(early);
});
