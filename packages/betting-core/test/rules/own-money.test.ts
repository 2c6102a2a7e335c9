// @module-tag feature
import { expect, test } from "vitest";
import { type Desk, deskWith, GIFT, reason } from "../contract/desk.ts";
import { ALICE, DAY, HOUR, START } from "../fixtures.ts";
import { place } from "../multiples/multiples-desk.ts";
import { HOLDING, Purse } from "../purses/purse-desk.ts";
import { alice, refused } from "./edges.ts";

function ask(desk: Desk, kind: string): number {
  return desk.accept("requestPayment", { ...alice, kind, amount: 100 }).payment.id;
}

test("a statement tells an allowance from the welcome gift", () => {
  const desk = deskWith();
  desk.accept("openAccount", alice);
  desk.accept("setRules", { payments: "none", allowance: { amount: GIFT + 5, everyDays: 7 }, reason });
  desk.accept("claimAllowance", alice);
  const rows = desk.book.transactions(ALICE).items.map(({ amount, allowance }) => [amount, allowance]);
  expect(rows).toEqual([
    [5, true],
    [GIFT, undefined],
  ]);
});

test("undoing the sale of a multiple ends its own hold, and not that of another", () => {
  const purse = new Purse(HOLDING);
  const { desk } = purse;
  purse.deposit(2_000);
  const ids = [1, 3].map((game) =>
    place(desk, 1_000, [
      [game, 1],
      [game + 1, 1],
    ]),
  );
  for (const game of [1, 2, 3, 4]) purse.move(game, 1.1);
  for (const multipleId of ids) {
    desk.accept("cashOutMultiple", { ...alice, multipleId, price: 1, accept: "any" });
    desk.now += HOUR;
  }
  expect(purse.account.heldGains?.until).toBe(START + HOUR + DAY);
  desk.accept("voidMultipleSale", { multipleId: 2, reason });
  expect(purse.account.heldGains?.until).toBe(START + DAY);
});

test("a failure that is meant for a waiting withdrawal leaves a paid one alone", () => {
  const desk = deskWith();
  desk.accept("setRules", { payments: "cashier", reason });
  const [paid, waiting] = [ask(desk, "withdrawal"), ask(desk, "withdrawal")];
  desk.accept("confirmPayment", { paymentId: paid, reference: "a" });
  const failure = { reason, onlyIfRequested: true };
  expect(refused(desk, "failPayment", { ...failure, paymentId: paid })).toEqual({
    code: "payment_closed",
    paymentState: "confirmed",
  });
  expect(desk.accept("failPayment", { ...failure, paymentId: waiting }).balance).toBe(GIFT - 100);
});
