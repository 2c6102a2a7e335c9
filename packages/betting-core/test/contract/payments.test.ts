// @module-tag feature
// Payments through a cashier, and a club's allowance.

import { deepStrictEqual } from "node:assert";
import { expect, it } from "vitest";
import { type Book, checkBook, checkConservation, restoreBook, userId } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { budget } from "../support/budget.ts";
import { Random } from "../support/random.ts";
import { answerOf, command, type Desk, deskWith, match, NO_LIMITS, reason, RESULT } from "./desk.ts";
import { NaivePayments } from "./naive-payments.ts";

const DAY_MS = 86_400_000;
const ALICE = userId("alice");
const NO_GIFT = { amount: 0, stakeFirst: false };

function withCashier(more = {}): Desk {
  const desk = deskWith(undefined, { rules: { payments: "cashier", welcome: NO_GIFT, ...more } });
  desk.accept("openAccount", { actor: "alice" });
  return desk;
}

const request = (desk: Desk, kind: string, amount: number) =>
  desk.accept("requestPayment", { actor: "alice", kind, amount }).payment.id;

it.each(["cashier", "none"])("under %s no customer moves money by themselves", (payments) => {
  const desk = deskWith(undefined, { rules: { payments } });
  expect(desk.answer("deposit", { actor: "alice", amount: 1 })).toBe("payments_off");
  expect(desk.answer("withdraw", { actor: "alice", amount: 1 })).toBe("payments_off");
});

it("a requested deposit counts against the limits until it fails by itself after a day", () => {
  const desk = withCashier();
  desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, deposit: { week: 1_000 } } });
  const id = request(desk, "deposit", 700);
  expect(desk.refusal("requestPayment", { actor: "alice", kind: "deposit", amount: 301 })).toMatchObject({
    remaining: 300,
  });
  desk.tick(desk.now + DAY_MS);
  expect(desk.book.payment(id)).toMatchObject({ state: "failed", decidedAt: desk.now });
  request(desk, "deposit", 1_000);
});

it("money that has arrived is never refused, and is marked if a limit or an exclusion would have refused it", () => {
  const desk = withCashier();
  desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, deposit: { day: 1_000 } } });
  const [first, second, third] = [600, 300, 100].map((amount) => request(desk, "deposit", amount)) as [
    number,
    number,
    number,
  ];
  expect(desk.accept("confirmPayment", { paymentId: first, reference: "a" }).payment.breach).toBeUndefined();
  expect(desk.accept("confirmPayment", { paymentId: second, reference: "b", amount: 301 })).toMatchObject({
    payment: { amount: 301, breach: "limit_reached" },
    balance: 901,
  });
  desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, excludedUntil: desk.now + DAY_MS } });
  desk.accept("confirmPayment", { paymentId: third, reference: "c" });
  expect(desk.book.audit().items[0]).toMatchObject({
    action: "confirmPayment",
    after: { wouldRefuse: "excluded" },
  });
});

it("a repeat gets the first answer, whatever has happened to the payment since", () => {
  const desk = withCashier();
  desk.accept("enterPayment", { userId: "alice", kind: "deposit", amount: 900, reference: "in" });
  const asked = { actor: "alice", key: "out", kind: "withdrawal", amount: 400 };
  const requested = desk.accept("requestPayment", asked);
  const confirmed = desk.accept("confirmPayment", { paymentId: 2, reference: "out" });
  expect(desk.accept("failPayment", { paymentId: 2, reason }).balance).toBe(900);
  desk.now += 3 * DAY_MS;
  expect(desk.accept("requestPayment", asked)).toEqual(requested);
  expect(desk.accept("confirmPayment", { paymentId: 2, reference: "out" })).toEqual({
    ...confirmed,
    changed: false,
  });
  expect(desk.book.transactions(ALICE).items[0]).toMatchObject({
    cause: "withdrawal",
    amount: 400,
    paymentId: 2,
  });
});

it("a request for a deposit cannot take the key of a deposit that is in the archive", () => {
  const desk = new ArchivingDesk();
  const paid = { actor: "alice", key: "old", amount: 7 };
  const first = desk.accept("deposit", paid);
  for (let count = 0; count < 16; count++) desk.accept("deposit", { actor: "alice", amount: 1 });
  desk.accept("setRules", { payments: "cashier", reason });
  desk.age(32);
  expect(desk.book.archive.segments).not.toEqual([]);
  expect(desk.answer("requestPayment", { ...paid, kind: "deposit" })).toBe("idempotency_conflict");
  expect(desk.accept("deposit", paid)).toEqual(first);
});

it("a customer has at most 10 waiting payments, and 50 requests in 24 hours", () => {
  const desk = withCashier();
  const asked = { actor: "alice", kind: "deposit", amount: 1 };
  for (let id = 1; id <= 50; id++) {
    request(desk, "deposit", 1);
    if (id >= 10) expect(desk.answer("requestPayment", asked)).toBe("too_many_payments");
    if (id >= 10) desk.accept("cancelPayment", { actor: "alice", paymentId: id });
  }
  expect(desk.answer("requestPayment", asked)).toBe("too_many_payments");
  desk.now += DAY_MS;
  expect(desk.answer("requestPayment", asked)).toBe("accepted");
});

it("under verifiedOnly a customer pays and bets only when verified, and other terms stay", () => {
  const desk = withCashier({ verifiedOnly: true });
  desk.accept("putFixture", match([RESULT]));
  expect(desk.answer("requestPayment", { actor: "alice", kind: "deposit", amount: 1 })).toBe("not_verified");
  expect(desk.answer("requestPayment", { actor: "alice", kind: "withdrawal", amount: 1 })).toBe(
    "not_verified",
  );
  expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("not_verified");
  desk.accept("setTerms", { userId: "alice", stakeMax: 5, reason });
  expect(desk.accept("setTerms", { userId: "alice", verified: true, reason }).terms).toEqual({
    stakeMax: 5,
    verified: true,
  });
  expect(desk.accept("setTerms", { userId: "alice", reason }).terms).toEqual({ verified: true });
  request(desk, "deposit", 1);
});

it("the allowance fills balance and open stakes up once in its days, and only where no money can leave", () => {
  const allowance = { amount: 10_000, everyDays: 7 };
  const desk = deskWith(match([RESULT]), { rules: { payments: "none", allowance } });
  const claim = { actor: "alice" };
  desk.place(1, 1, 3_000);
  expect(desk.accept("claimAllowance", claim)).toMatchObject({ amount: 0, balance: 7_000 });
  desk.record({ state: "final", score: [0, 0] });
  expect(desk.accept("claimAllowance", claim)).toMatchObject({ amount: 3_000, balance: 10_000 });
  expect(desk.book.houseStatement().items[0]).toMatchObject({ cause: "welcome", amount: -3_000 });
  expect(desk.refusal("claimAllowance", claim)).toEqual({
    code: "allowance_not_due",
    dueAt: desk.now + 7 * DAY_MS,
  });
  expect(desk.book.results.table()).toMatchObject([{ result: -3_000 }]);
  desk.now += 7 * DAY_MS;
  expect(desk.answer("claimAllowance", claim)).toBe("accepted");
  desk.accept("setRules", { payments: "self", reason });
  expect(desk.answer("claimAllowance", claim)).toBe("no_allowance");
});

const USERS = ["alice", "bob"];

function randomCommand(random: Random, count: number) {
  const user = random.pick(USERS);
  const paymentId = Math.max(1, count + 1 - random.below(random.pick([3, 8, 40])));
  const amount = 100 * (1 + random.below(3));
  const reference = `ref-${random.below(90)}`;
  return random.pick([
    command("requestPayment", { actor: user, kind: random.pick(["deposit", "withdrawal"]), amount }),
    command("requestPayment", { actor: user, kind: random.pick(["deposit", "withdrawal"]), amount }),
    command("confirmPayment", { paymentId, reference, ...(random.below(3) === 0 && { amount }) }),
    command("confirmPayment", { paymentId, reference: `of-${paymentId}` }),
    command("failPayment", { paymentId, reason }),
    command("cancelPayment", { actor: user, paymentId }),
    command("enterPayment", {
      userId: user,
      kind: random.pick(["deposit", "deposit", "withdrawal", "chargeback"]),
      amount,
      reference,
    }),
  ]);
}

function compare(book: Book, naive: NaivePayments): void {
  const { held, requested, deposits, withdrawals, chargebacks } = book.totals();
  deepStrictEqual({ held, requested, deposits, withdrawals, chargebacks }, naive.totals());
  for (const user of USERS) deepStrictEqual(book.account(userId(user))?.balance, naive.balance(user));
  const waiting = book.payments({ state: "requested" }).items.map(({ id }) => id);
  deepStrictEqual(
    waiting,
    naive.payments.flatMap(({ state }, at) => (state === "requested" ? [at + 1] : [])),
  );
  checkConservation(book);
}

it("the naive model agrees with every answer and all held money, also from snapshots and from the archive", async () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= budget(12, 1000, 4); seed++) {
    const random = new Random(seed);
    const desk = new ArchivingDesk({ rules: { payments: "cashier", welcome: NO_GIFT } });
    const naive = new NaivePayments();
    for (const actor of USERS) desk.accept("openAccount", { actor });
    for (let step = 1; step <= 300; step++) {
      desk.tick(desk.now + random.pick([0, 0, 0, 0, 0, 0, 1, 1, 10, 40]) * (DAY_MS / 4));
      while (desk.storeNext());
      const sent = randomCommand(random, naive.payments.length);
      let isArchived = false;
      desk.onEntry = (_command, applied) => (isArchived ||= answerOf(applied) === "archived");
      const answer = answerOf(desk.apply(sent));
      deepStrictEqual([seed, step, answer], [seed, step, naive.apply(sent, desk.now)]);
      compare(desk.book, naive);
      seen.add(`${sent.type} ${answer}${isArchived ? " from the archive" : ""}`);
      if (step % 75 === 0)
        compare(await restoreBook(desk.book.snapshot().encode(), { archive: desk.files }), naive);
    }
    checkBook(desk.book);
    for (const user of USERS) {
      const own = desk.book.payments({ userId: userId(user), limit: 200 }).items.map(({ state }) => state);
      deepStrictEqual(
        own.toReversed(),
        naive.payments.filter((each) => each.user === user).map(({ state }) => state),
      );
    }
    for (const each of naive.seen) seen.add(each);
  }
  const wanted = [
    "late deposit",
    "returned withdrawal",
    "debt",
    "confirmPayment accepted from the archive",
    "enterPayment reference_used from the archive",
    "failPayment payment_closed from the archive",
  ];
  expect(wanted.filter((each) => !seen.has(each))).toEqual([]);
});
