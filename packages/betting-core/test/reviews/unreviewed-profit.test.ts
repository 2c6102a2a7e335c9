import { expect, test } from "vitest";
import { loosensProfitLimits } from "../../src/features/reviews/rules.ts";
import { restoreBook } from "../../src/index.ts";
import { prices, reason } from "../contract/desk.ts";
import { DAY, HOUR } from "../fixtures.ts";
import { CashierDesk, LIMITS } from "./cashier-desk.ts";

test("a person's profit is free up to the cent, time renews nothing, and a deposit is always free", () => {
  const desk = new CashierDesk().winners("ann");
  expect([desk.withdraw("ann", 499), desk.withdraw("ann", 1)]).toEqual(["free", "free"]);
  desk.age(60);
  expect([desk.withdraw("ann", 1), desk.claim()]).toEqual(["person", "review_required"]);
  desk.enter("ann", 900);
  expect([desk.withdraw("ann", 900), desk.claim()]).toEqual(["free", "accepted"]);
});

test("the week counts everybody's free profit until seven days after its hour, and no loss offsets it", () => {
  const desk = new CashierDesk().winners("ann", "bob", "cy", "di");
  desk.settle(desk.stake("loser", 9_000), "opt2");
  expect(desk.withdraw("di", 2_000)).toBe("person");
  expect([desk.withdraw("ann", 500), desk.withdraw("bob", 500), desk.withdraw("cy", 200)]).toEqual([
    "free",
    "free",
    "free",
  ]);
  desk.now += 7 * DAY + HOUR - (desk.now % HOUR) - 1;
  expect(desk.withdraw("cy", 1)).toBe("week");
  desk.now++;
  expect([desk.withdraw("cy", 299), desk.withdraw("cy", 1)]).toEqual(["free", "person"]);
});

test("linked accounts share the limit and the approval, but not their deposits", () => {
  const desk = new CashierDesk().winners("ann", "bob");
  desk.settle(desk.stake("loser", 9_000), "opt2");
  for (const otherId of ["bob", "loser"])
    desk.accept("linkAccounts", { userId: "ann", otherId, by: "staff", reason });
  expect([desk.withdraw("ann", 300), desk.withdraw("bob", 201)]).toEqual(["free", "person"]);
  expect([desk.approve(501), desk.withdraw("ann", 500)]).toEqual(["accepted", "free"]);
});

test("an approval covers what it showed, and leaves the profit in the balance unreviewed", () => {
  const desk = new CashierDesk().winners("ann");
  desk.withdraw("ann", 400);
  const first = desk.newest;
  desk.withdraw("ann", 600);
  const review = { paymentId: desk.newest, profit: 1_000 };
  for (const reviews of [[], [review, review]])
    expect(desk.answer("approveProfit", { reviews })).toBe("invalid_request");
  expect(desk.answer("approveProfit", { reviews: [review, { ...review, paymentId: first }] })).toBe(
    "review_changed",
  );
  expect([desk.approve(999), desk.approve(1_000), desk.approve(1_000)]).toEqual([
    "review_changed",
    "accepted",
    "review_changed",
  ]);
  expect(desk.answer("cancelPayment", { actor: "ann", paymentId: desk.newest })).toBe("payment_closed");
  expect(desk.claim()).toBe("accepted");
  desk.accept("failPayment", { paymentId: first, reason });
  expect([desk.book.reviews.weekProfit(), desk.withdraw("ann", 501)]).toEqual([0, "person"]);
});

test("a withdrawal that is cancelled, declined or returned gives back exactly the room that it took", () => {
  const desk = new CashierDesk();
  desk.settle(desk.stake("ann", 2_000));
  const request = { actor: "ann", key: "the-first-request", kind: "withdrawal", amount: 4_000 };
  const answer = desk.accept("requestPayment", request);
  expect(answer.payment).toMatchObject({ state: "requested", underReview: true });
  expect(desk.accept("cancelPayment", { actor: "ann", paymentId: desk.newest }).balance).toBe(4_000);
  expect(desk.accept("requestPayment", request)).toEqual(answer);
  expect(desk.withdraw("ann", 2_501)).toBe("person");
  expect(desk.accept("failPayment", { paymentId: desk.newest, reason }).payment.underReview).toBeUndefined();
  expect([desk.enter("ann", 2_501, "withdrawal"), desk.enter("ann", 2_500, "withdrawal")]).toEqual([
    "review_required",
    "accepted",
  ]);
  expect(desk.book.reviews.weekProfit()).toBe(500);
  desk.accept("failPayment", { paymentId: desk.newest, reason });
  desk.enter("ann", 100, "chargeback");
  expect([desk.withdraw("ann", 2_400), desk.withdraw("ann", 1)]).toEqual(["free", "person"]);
});

test("what a provider has paid is booked, and stays under review through the archive and a restart", async () => {
  const desk = new CashierDesk().winners("ann", "bob");
  for (const digit of "ab")
    desk.accept("nameBook", {
      bookId: digit.repeat(16),
      completeUntil: desk.now,
      dropped: [],
      droppedCount: 0,
    });
  desk.accept("recoverPayment", { userId: "ann", kind: "withdrawal", amount: 1_200, reference: "out" });
  const paymentId = desk.newest;
  expect(desk.answer("cancelPayment", { actor: "ann", paymentId })).toBe("payment_closed");
  expect(desk.withdraw("bob", 1)).toBe("week");
  desk.accept("confirmPayment", { paymentId, reference: "out" });
  desk.age(60);
  const { reviews } = await restoreBook(desk.book.snapshot().encode());
  expect(reviews.withdrawals()).toMatchObject([{ profit: 1_200, isSent: true }, { isSent: false }]);
  expect([reviews.weekProfit(), desk.approve(1_200, paymentId), desk.book.reviews.weekProfit()]).toEqual([
    1_200,
    "accepted",
    0,
  ]);
});

test.each([0, 600])(
  "balances and open stakes count as paid in only the first time, behind %i other accounts",
  (others) => {
    const desk = new CashierDesk({});
    for (let other = 0; other < others; other++) desk.accept("openAccount", { actor: `other${other}` });
    const game = desk.winners("ann", "bob").stake("ann", 1_000);
    desk.accept("setRules", { reviewProfit: LIMITS, reason });
    expect(desk.withdraw("bob", 2_000)).toBe("free");
    desk.tick(desk.now);
    desk.settle(game);
    for (const reviewProfit of [null, LIMITS]) desk.accept("setRules", { reviewProfit, reason });
    expect([desk.withdraw("ann", 3_500), desk.withdraw("ann", 1)]).toEqual(["free", "person"]);
  },
);

test.each([
  [null, 1],
  [LIMITS, 0],
])("with the rule at %j, pending money lists %i gains", (reviewProfit, listed) => {
  const desk = new CashierDesk({ pendingMoney: true, reviewProfit });
  desk.accept("watchGains", { needsApproval: true, feedAccounts: [] });
  desk.accept("setPrices", { gameId: desk.stake("ann", 1_000), odds: prices(1.1, 7) });
  desk.accept("cashOut", { actor: "ann", betId: 1, price: 1, accept: "any" });
  expect(desk.book.gains.unapproved().customers).toHaveLength(listed);
  expect(desk.enter("ann", 1, "withdrawal")).toBe("insufficient_balance");
});

test.each([
  [{}, false],
  [{ reviewProfit: { ...LIMITS, personMax: 0 } }, false],
  [{ reviewProfit: { ...LIMITS, personMax: 501 } }, true],
  [{ reviewProfit: { personMax: 0 } }, true],
  [{ reviewProfit: null }, true],
  [{ payments: "self" }, true],
] as const)("the change %j loosens the rule: %s", (change, isLooser) => {
  expect(loosensProfitLimits(new CashierDesk().book.rules(), change)).toBe(isLooser);
});

test("a credited deposit that fails cannot be paid out, and is taken back only once", () => {
  const desk = new CashierDesk({});
  desk.enter("ann", 500);
  desk.withdraw("ann", 1);
  const doubt = (reference: string) => desk.accept("doubtDeposit", { paymentId: 1, reference }).changed;
  const own = desk.book.payment(1)!.reference!;
  expect(desk.answer("doubtDeposit", { paymentId: 2, reference: own })).toBe("invalid_request");
  expect([doubt("an attempt"), doubt("another"), desk.claim()]).toEqual([true, false, "accepted"]);
  desk.accept("decideDeposit", { paymentId: 1, reason });
  expect([doubt(own), desk.claim(), desk.approve(500, 1)]).toEqual([
    true,
    "customer_in_debt",
    "review_changed",
  ]);
  const takeBack = (reference: string) => desk.answer("decideDeposit", { paymentId: 1, reference, reason });
  expect([own, "back", "again"].map(takeBack)).toEqual(["invalid_request", "accepted", "review_changed"]);
  expect([doubt(own), desk.book.totals().debts, desk.book.reviews.failedDeposits()]).toEqual([false, 1, []]);
});

test("a credited deposit that fails cannot be staked until staff let it stand", () => {
  const desk = new CashierDesk({});
  desk.enter("ann", 500);
  desk.accept("doubtDeposit", { paymentId: 1, reference: desk.book.payment(1)!.reference! });
  const gameId = desk.stake("ann", 100);
  expect(() => desk.place(gameId, 1, 1, "ann")).toThrow("insufficient_balance");
  desk.accept("decideDeposit", { paymentId: 1, reason });
  desk.place(gameId, 1, 500, "ann");
});

/** Ann has doubled a deposit of 20.00, which is payment 1. She has asked for 20.00, which is payment 2. */
function afterTakingHerDepositOut(): CashierDesk {
  const desk = new CashierDesk();
  desk.settle(desk.stake("ann", 2_000));
  expect(desk.withdraw("ann", 2_000)).toBe("free");
  return desk;
}

test("a chargeback of a deposit that was withdrawn is profit, and holds that withdrawal until its review", () => {
  const desk = afterTakingHerDepositOut();
  const { reviews } = desk.book;
  desk.enter("ann", 500, "chargeback");
  expect([reviews.weekProfit(), reviews.withdrawals()]).toEqual([500, []]);
  desk.enter("ann", 1, "chargeback");
  expect(reviews.withdrawals()).toMatchObject([{ profit: 501, isSent: true }]);
  expect([desk.claim(2), desk.approve(501), desk.claim(2)]).toEqual([
    "review_required",
    "accepted",
    "accepted",
  ]);
});

test("a withdrawal that is stopped after a chargeback does not become a deposit", () => {
  const desk = afterTakingHerDepositOut();
  desk.enter("ann", 2_000, "chargeback");
  desk.accept("failPayment", { paymentId: 2, reason });
  expect([desk.approve(2_000), desk.withdraw("ann", 501)]).toEqual(["accepted", "person"]);
});

test("a deposit that has failed covers no withdrawal, although winnings keep the account out of debt", () => {
  const desk = afterTakingHerDepositOut();
  desk.accept("doubtDeposit", { paymentId: 1, reference: desk.book.payment(1)!.reference! });
  expect(desk.claim(2)).toBe("review_required");
  desk.accept("failPayment", { paymentId: 2, reason });
  expect(desk.enter("ann", 501, "withdrawal")).toBe("review_required");
  expect([desk.withdraw("ann", 500), desk.claim()]).toEqual(["free", "accepted"]);
  desk.accept("decideDeposit", { paymentId: 1, reference: "back", reason });
  expect(desk.book.reviews.weekProfit()).toBe(500);
});

test("a restore may have lost an approval, so the money returns only once its claim is released", () => {
  const desk = new CashierDesk().winners("ann");
  desk.withdraw("ann", 501);
  const paymentId = desk.newest;
  for (const digit of "ab")
    desk.accept("nameBook", {
      bookId: digit.repeat(16),
      completeUntil: desk.now,
      dropped: [],
      droppedCount: 0,
    });
  const cancel = () => desk.answer("cancelPayment", { actor: "ann", paymentId });
  expect([cancel(), desk.answer("failPayment", { paymentId, reason })]).toEqual([
    "payment_closed",
    "payment_claimed",
  ]);
  desk.accept("releasePayment", { paymentId, reason });
  expect(cancel()).toBe("accepted");
});
