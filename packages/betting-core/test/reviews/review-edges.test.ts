// The bounds of the commands that review payments, and what they leave in the lists and the audit log.

import { expect, test } from "vitest";
import { loosensProfitLimits } from "../../src/features/reviews/rules.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { reason } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { CashierDesk, LIMITS } from "./cashier-desk.ts";

const lastAudit = ({ book }: CashierDesk) => book.audit().items[0];

test.each([
  [50, "review_changed"],
  [51, "invalid_request"],
])("an approval of %i unknown withdrawals is refused as %s", (length, code) => {
  const reviews = Array.from({ length }, (_, at) => ({ paymentId: at + 1, profit: 1 }));
  expect(new CashierDesk().answer("approveProfit", { reviews })).toBe(code);
});

test("the audit log has all the profit that an approval has covered", () => {
  const desk = new CashierDesk().winners("ann");
  for (const amount of [400, 600]) desk.withdraw("ann", amount);
  desk.approve(5_000);
  expect(lastAudit(desk)).toMatchObject({
    action: "approveProfit",
    userId: "ann",
    after: { paymentId: desk.newest, profit: 1_000 },
  });
});

test("the week's profit can be asked for a later time", () => {
  const desk = new CashierDesk().winners("ann");
  desk.withdraw("ann", 400);
  expect([7, 8].map((days) => desk.book.reviews.weekProfit(desk.now + days * DAY))).toEqual([400, 0]);
});

test("a cashier's list leaves out a withdrawal under review, unless it has been sent", () => {
  const desk = new CashierDesk().winners("ann");
  for (const amount of [400, 600]) desk.withdraw("ann", amount);
  const listed = () =>
    desk.book.payments({ kind: "withdrawal", skipHeld: true }).items.map(({ amount }) => amount);
  expect([desk.book.payment(desk.newest)?.underReview, listed()]).toEqual([true, [400, 2_000]]);
  desk.accept("confirmPayment", { paymentId: desk.newest, reference: "out" });
  expect(listed()).toEqual([600, 400, 2_000]);
});

test("once the rule is off, no profit waits, and a failed deposit holds only what the balance cannot cover", () => {
  const desk = new CashierDesk();
  desk.settle(desk.stake("ann", 2_000));
  desk.accept("setRules", { reviewProfit: null, reason });
  desk.accept("doubtDeposit", { paymentId: 1, reference: desk.book.payment(1)!.reference! });
  expect([desk.withdraw("ann", 2_000), desk.claim()]).toEqual(["free", "accepted"]);
});

test("once the rule is off, a deposit that fails after its withdrawal does not hold that for a review", () => {
  const desk = new CashierDesk();
  desk.settle(desk.stake("ann", 2_000));
  desk.withdraw("ann", 2_000);
  desk.accept("doubtDeposit", { paymentId: 1, reference: desk.book.payment(1)!.reference! });
  desk.accept("setRules", { reviewProfit: null, reason });
  expect(desk.claim()).toBe("accepted");
});

test("the rule's numbers are checked and audited, and turning it on loosens nothing", () => {
  const desk = new CashierDesk({});
  expect(loosensProfitLimits(desk.book.rules(), { reviewProfit: LIMITS })).toBe(false);
  expect(desk.refusal("setRules", { reviewProfit: { weekMax: 2 ** 52 }, reason })).toMatchObject({
    path: "reviewProfit.weekMax",
  });
  desk.accept("setRules", { reviewProfit: LIMITS, reason });
  expect(lastAudit(desk)?.after).toMatchObject({ reviewProfit: JSON.stringify(LIMITS) });
});

test("only a deposit that was credited in the last 30 days can be doubted, and only with a reference", () => {
  const desk = new CashierDesk();
  desk.enter("ann", 500);
  desk.enter("ann", 100, "withdrawal");
  desk.accept("requestPayment", { actor: "ann", kind: "deposit", amount: 100 });
  const doubt = (paymentId: number, reference = "failed") =>
    desk.refusal("doubtDeposit", { paymentId, reference });
  expect([doubt(1, ""), doubt(2), doubt(3)]).toMatchObject([
    { path: "reference" },
    { path: "paymentId" },
    { path: "paymentId" },
  ]);
  desk.now += 31 * DAY;
  expect(doubt(1)).toMatchObject({ path: "paymentId" });
});

test.each([
  [{}, 0],
  [{ reference: "back" }, 500],
])("the audit log has a doubt, and that the decision %j took back %i", (decision, takenBack) => {
  const desk = new CashierDesk();
  desk.enter("ann", 500);
  const doubt = { paymentId: 1, reference: "failed" };
  desk.accept("doubtDeposit", doubt);
  expect(lastAudit(desk)).toMatchObject({ action: "doubtDeposit", userId: "ann", after: doubt });
  desk.accept("decideDeposit", { paymentId: 1, reason, ...decision });
  expect(lastAudit(desk)).toMatchObject({ action: "decideDeposit", reason, after: { takenBack } });
});

test("a deposit stays under review if its chargeback is refused", () => {
  const desk = new CashierDesk();
  desk.enter("ann", 500);
  desk.accept("doubtDeposit", { paymentId: 1, reference: "failed" });
  expect(desk.answer("decideDeposit", { paymentId: 1, reference: "", reason })).toBe("invalid_request");
  expect(desk.book.reviews.failedDeposits()).toHaveLength(1);
});

test("a repeated deposit is not answered as under review because of a later doubt", () => {
  const desk = new CashierDesk();
  desk.accept("openAccount", { actor: "ann" });
  const deposit = { key: "the-first-deposit", userId: "ann", kind: "deposit", amount: 500, reference: "in" };
  const answer = desk.accept("enterPayment", deposit);
  desk.accept("doubtDeposit", { paymentId: 1, reference: "in" });
  expect(desk.accept("enterPayment", deposit)).toEqual(answer);
});

test("a repeated withdrawal that needed no review is answered alike after it has failed", () => {
  const desk = new CashierDesk();
  desk.enter("ann", 500);
  const request = { actor: "ann", key: "the-first-request", kind: "withdrawal", amount: 500 };
  const answer = desk.accept("requestPayment", request);
  desk.accept("failPayment", { paymentId: 2, reason });
  expect(desk.accept("requestPayment", request)).toEqual(answer);
});

test("a payment stays in memory for 30 days after its review, and for as long as it waits", () => {
  const desk = new CashierDesk();
  desk.policy = { rows: 1 };
  desk.enter("ann", 500);
  desk.withdraw("ann", 100);
  desk.accept("doubtDeposit", { paymentId: 1, reference: "failed" });
  desk.now += 100 * DAY;
  desk.accept("decideDeposit", { paymentId: 1, reason });
  const archivedAfter = (days: number): boolean[] => {
    desk.age(days);
    return [1, 2].map((id) => stateOf.get(desk.book)!.payments.isArchived(id));
  };
  expect([29, 100].map(archivedAfter)).toEqual([
    [false, false],
    [true, false],
  ]);
});

test("what customers have paid in and out by themselves counts once the book has a cashier", () => {
  const desk = new CashierDesk().winners("ann");
  desk.accept("setRules", { payments: "self", reason });
  desk.accept("deposit", { actor: "ann", amount: 1_000 });
  desk.accept("withdraw", { actor: "ann", amount: 300 });
  desk.accept("setRules", { payments: "cashier", reason });
  expect([desk.withdraw("ann", 700 + LIMITS.personMax), desk.withdraw("ann", 1)]).toEqual(["free", "person"]);
});

test("under the rule finalWithdrawals, only staff can end a withdrawal under review, and a deposit can still be cancelled", () => {
  const desk = new CashierDesk({ reviewProfit: LIMITS, finalWithdrawals: true }).winners("ann");
  const cancel = (key: string) => desk.answer("cancelPayment", { actor: "ann", paymentId: desk.newest, key });
  expect([desk.withdraw("ann", 600), cancel("one"), cancel("one")]).toEqual([
    "person",
    "payment_closed",
    "payment_closed",
  ]);
  desk.accept("failPayment", { paymentId: desk.newest, reason });
  desk.accept("requestPayment", { actor: "ann", kind: "deposit", amount: 100 });
  expect(cancel("two")).toBe("accepted");
});

test.each<[string, number, (desk: CashierDesk) => unknown]>([
  ["her own number", 800, () => {}],
  ["the week's number", 500, (desk) => ["bob", "cat"].map((user) => desk.withdraw(user, 500))],
  ["a review that waits", 100, (desk) => [desk.withdraw("ann", 900), desk.enter("ann", 100)]],
  [
    "a failed deposit",
    500,
    (desk) =>
      desk.accept("doubtDeposit", {
        paymentId: desk.newest,
        reference: desk.book.payment(desk.newest)!.reference!,
      }),
  ],
])("with %s, a winner is told that %i need no review, and one more does", (_, most, prepare) => {
  const desk = new CashierDesk().winners("ann", "bob", "cat");
  desk.enter("ann", 300);
  prepare(desk);
  expect([desk.book.reviews.mostWithoutReview("ann" as never), desk.withdraw("ann", most)]).toEqual([
    most,
    "free",
  ]);
  expect(desk.withdraw("ann", 1)).not.toBe("free");
});

test("a new account's gift, and what it wins, do not count as paid in", () => {
  const desk = new CashierDesk({ reviewProfit: LIMITS, welcome: { amount: 1_000, stakeFirst: true } });
  const gameId = desk.stake("bob", 100);
  desk.place(gameId, 1, 1_000, "ann");
  desk.settle(gameId);
  expect(desk.withdraw("ann", 501)).toBe("person");
});
