// @module-tag feature
import { describe, expect, test } from "vitest";
import { CHARGEBACKS_MAX, DEPOSITS_MAX } from "../../src/kernel/base/money.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { Desk, deskWith, GIFT, NO_LIMITS, reason } from "../contract/desk.ts";
import { ALICE, BOB, DAY, START } from "../fixtures.ts";
import { alice, bob, idsOf, pretend, refused, restored, told } from "./edges.ts";

function cashier<Made extends Desk = Desk>(desk = deskWith() as Made): Made {
  desk.accept("setRules", { payments: "cashier", reason });
  for (const user of [alice, bob]) desk.accept("openAccount", user);
  return desk;
}

function ask(
  desk: Desk,
  kind: "deposit" | "withdrawal",
  amount = 100,
  user: { actor: string } = alice,
): number {
  return desk.accept("requestPayment", { ...user, kind, amount }).payment.id;
}

const entered = (kind: string, amount: number, reference: string) => ({
  userId: "alice",
  kind,
  amount,
  reference,
});
const closed = (paymentState: string) => ({ code: "payment_closed", paymentState });

test("the audit of an entered payment names the admin who entered it", () => {
  const desk = cashier();
  desk.accept("enterPayment", entered("deposit", 100, "in-1"));
  expect(desk.book.audit().items[0]).toMatchObject({
    action: "enterPayment",
    actor: "admin",
    userId: "alice",
  });
});

test("a customer's last waiting deposit no longer counts against their limit once it is cancelled", () => {
  const desk = cashier();
  desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, deposit: { day: 100 } } });
  desk.accept("cancelPayment", { ...alice, paymentId: ask(desk, "deposit") });
  expect(ask(desk, "deposit")).toBe(2);
});

test("a snapshot keeps the payments that wait apart from those in the archive", async () => {
  const desk = cashier(new ArchivingDesk());
  desk.policy = { rows: 1 };
  desk.accept("cancelPayment", { ...alice, paymentId: ask(desk, "deposit") });
  desk.age(40);
  const waiting = ask(desk, "deposit");
  expect(idsOf((await restored(desk)).payments({ state: "requested" }))).toEqual([waiting]);
});

describe("a request", () => {
  test("for a withdrawal takes the money at once, up to the last cent, and one for a deposit takes none", () => {
    const desk = cashier();
    ask(desk, "deposit", 2 * GIFT);
    const tooMuch = { ...alice, kind: "withdrawal", amount: GIFT + 1 };
    expect(refused(desk, "requestPayment", tooMuch)).toMatchObject({
      code: "insufficient_balance",
      withdrawable: GIFT,
    });
    expect(desk.accept("requestPayment", { ...tooMuch, amount: GIFT })).toMatchObject({
      balance: 0,
      changed: true,
      payment: { id: 2, state: "requested", decidedAt: null, reference: null },
    });
    expect(desk.book.totals()).toMatchObject({
      held: GIFT,
      requested: 2 * GIFT,
      deposits: 0,
      withdrawals: 0,
    });
    expect(desk.book.transactions(ALICE).items[0]).toMatchObject({ cause: "withdrawal", paymentId: 2 });
  });

  test("tells of a new account's gift, and of a balance only if money moves", () => {
    const desk = cashier();
    const request = (actor: string, kind: string) => told(desk, "requestPayment", { actor, kind, amount: 1 });
    expect(request("carol", "deposit")).toEqual(["balance welcome", "bookChanged", "paymentChanged"]);
    expect(request("carol", "deposit")).toEqual(["bookChanged", "paymentChanged"]);
    expect(request("carol", "withdrawal")).toEqual(["balance withdrawal", "bookChanged", "paymentChanged"]);
    expect(told(desk, "enterPayment", entered("chargeback", 1, "a"))[0]).toBe("balance deposit");
  });

  test("for a withdrawal keeps its key for good, and one for a deposit for a day", () => {
    const desk = cashier();
    const requests = ["withdrawal", "deposit"].map((kind) => ({
      ...alice,
      kind,
      amount: 1,
      key: `a-${kind}`,
    }));
    const send = () => requests.map((request) => desk.accept("requestPayment", request).payment.id);
    expect([...send(), ...send()]).toEqual([1, 2, 1, 2]);
    desk.tick(START + 2 * DAY);
    expect(send()).toEqual([1, 3]);
  });

  test("is refused while ten of the account wait", () => {
    const desk = cashier();
    for (let count = 0; count < 10; count++) ask(desk, "deposit");
    const request = { ...alice, kind: "withdrawal", amount: 1 };
    expect(refused(desk, "requestPayment", request)).toEqual({ code: "too_many_payments" });
    ask(desk, "deposit", 1, bob);
    desk.accept("cancelPayment", { ...alice, paymentId: 4 });
    expect(idsOf(desk.book.payments({ userId: ALICE, state: "requested" }))).toEqual([
      1, 2, 3, 5, 6, 7, 8, 9, 10,
    ]);
    desk.accept("requestPayment", request);
  });

  test("is refused after fifty in 24 hours, and a cashier's entries do not count", () => {
    const desk = cashier();
    desk.accept("enterPayment", entered("deposit", 1, "a"));
    for (let count = 0; count < 50; count++)
      desk.accept("cancelPayment", { ...alice, paymentId: ask(desk, "deposit") });
    desk.now = START + DAY - 1;
    expect(desk.answer("requestPayment", { ...alice, kind: "deposit", amount: 1 })).toBe("too_many_payments");
    desk.now++;
    ask(desk, "deposit");
  });

  test("for a deposit counts against the limit while it waits, and a withdrawal does not", () => {
    const desk = cashier();
    desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, deposit: { week: 500 } } });
    ask(desk, "deposit", 300);
    ask(desk, "withdrawal", 900);
    const reached = { code: "limit_reached", limit: "deposit", window: "week", remaining: 200 };
    expect(refused(desk, "requestPayment", { ...alice, kind: "deposit", amount: 201 })).toEqual(reached);
    expect(refused(desk, "enterPayment", entered("deposit", 201, "a"))).toEqual(reached);
    ask(desk, "deposit", 200);
  });

  test("for a deposit fails after 24 hours, 256 in a tick, and one for a withdrawal waits on", () => {
    const desk = cashier();
    ask(desk, "withdrawal");
    for (let count = 0; count < 257; count++) ask(desk, "deposit", 1, { actor: `user-${count}` });
    desk.tick(START + DAY - 1);
    expect(desk.book.totals().requested).toBe(257);
    desk.tick(START + DAY);
    expect(desk.book.totals().requested).toBe(1);
    desk.tick(START + DAY);
    expect(desk.book.totals()).toMatchObject({ requested: 0, held: 100 });
    expect(desk.book.payment(2)).toMatchObject({ state: "failed", decidedAt: START + DAY });
  });
});

describe("a confirmation", () => {
  test("books the deposit that arrived, and notes the limit that it broke", () => {
    const desk = cashier();
    desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, deposit: { day: 500 } } });
    const [first, late, third] = [
      ask(desk, "deposit", 300),
      ask(desk, "deposit", 100),
      ask(desk, "deposit", 100),
    ];
    const breachOf = (paymentId: number, amount: number) =>
      desk.accept("confirmPayment", { paymentId, amount, reference: `r${paymentId}` }).payment.breach;
    desk.accept("cancelPayment", { ...alice, paymentId: late });
    expect(breachOf(first, 400)).toBeUndefined();
    expect(breachOf(late, 1)).toBe("limit_reached");
    expect(desk.book.audit().items[0]).toMatchObject({
      action: "confirmPayment",
      before: { state: "cancelled", amount: 100 },
      after: {
        paymentId: late,
        state: "confirmed",
        amount: 1,
        reference: "r2",
        wouldRefuse: "limit_reached",
      },
    });
    expect(breachOf(third, 99)).toBeUndefined();
    expect(breachOf(ask(desk, "withdrawal", 900), 900)).toBeUndefined();
    expect(desk.book.totals()).toMatchObject({ deposits: 500, withdrawals: 900, requested: 0, held: 0 });
    expect(desk.statement()).toEqual(["deposit 400", "deposit 1", "deposit 99", "withdrawal -900"]);
  });

  test("cannot change the amount of a withdrawal", () => {
    const desk = cashier();
    const confirmation = { paymentId: ask(desk, "withdrawal"), reference: "a" };
    for (const amount of [99, 101])
      expect(desk.answer("confirmPayment", { ...confirmation, amount })).toBe("invalid_request");
    expect(desk.accept("confirmPayment", confirmation).payment).toMatchObject({
      amount: 100,
      reference: "a",
    });
  });

  test("needs a payment that exists, and a reference of 1 to 255 characters", async () => {
    const desk = cashier();
    ask(desk, "deposit");
    for (const paymentId of [0, 2])
      expect(refused(desk, "confirmPayment", { paymentId, reference: "a" })).toEqual({
        code: "payment_not_found",
        paymentId,
      });
    for (const reference of ["", "a".repeat(256)])
      expect(desk.answer("confirmPayment", { paymentId: 1, reference })).toBe("invalid_request");
    const reference = "😀".repeat(255);
    desk.accept("confirmPayment", { paymentId: 1, reference });
    expect((await restored(desk)).findPayment({ reference })).toMatchObject({ id: 1, reference });
  });

  test("takes a reference of only 64 characters before version 5", () => {
    const desk = cashier(deskWith(undefined, { version: 4 }));
    ask(desk, "deposit");
    const answerTo = (length: number) =>
      desk.answer("confirmPayment", { paymentId: 1, reference: "a".repeat(length) });
    // An older node could not even read the last one.
    expect([65, 200, 201].map(answerTo)).toEqual(["invalid_request", "invalid_request", "book_version"]);
    desk.accept("confirmPayment", { paymentId: 1, reference: "😀".repeat(64) });
  });

  test("that is sent again gets the first answer, and no other movement can use its reference", () => {
    const desk = cashier();
    const confirmation = { paymentId: ask(desk, "deposit"), reference: "a", amount: 70 };
    const first = desk.accept("confirmPayment", confirmation);
    desk.accept("enterPayment", entered("deposit", 5, "b"));
    const again = { ...first, changed: false };
    expect(desk.accept("confirmPayment", confirmation)).toEqual(again);
    expect(desk.accept("confirmPayment", { paymentId: 1, reference: "a" })).toEqual(again);
    expect(desk.accept("enterPayment", entered("deposit", 70, "a"))).toEqual({
      ...again,
      type: "enterPayment",
    });
    const used = { code: "reference_used", paymentId: 1 };
    for (const other of [{ amount: 71 }, { paymentId: ask(desk, "deposit") }])
      expect(refused(desk, "confirmPayment", { ...confirmation, ...other })).toEqual(used);
    for (const other of [{ amount: 71 }, { kind: "chargeback" }, { userId: "bob" }])
      expect(refused(desk, "enterPayment", { ...entered("deposit", 70, "a"), ...other })).toEqual(used);
    expect(refused(desk, "confirmPayment", { paymentId: 1, reference: "c" })).toEqual(closed("confirmed"));
    expect(desk.gain()).toBe(75);
  });

  test("takes a failed deposit for 30 days, and never a failed withdrawal", () => {
    const desk = cashier();
    for (const kind of ["deposit", "deposit", "withdrawal"] as const)
      desk.accept("failPayment", { paymentId: ask(desk, kind), reason });
    expect(refused(desk, "confirmPayment", { paymentId: 3, reference: "c" })).toEqual(closed("failed"));
    desk.now = START + 30 * DAY - 1;
    desk.accept("confirmPayment", { paymentId: 1, reference: "a" });
    desk.now++;
    expect(refused(desk, "confirmPayment", { paymentId: 2, reference: "b" })).toEqual(closed("failed"));
  });

  test("never takes a sum beyond what the book can hold", () => {
    const desk = cashier(new Desk());
    const [deposit, withdrawal] = [ask(desk, "deposit"), ask(desk, "withdrawal")];
    pretend(desk, { deposits: DEPOSITS_MAX - 100, chargebacks: CHARGEBACKS_MAX - 100 });
    expect(desk.answer("confirmPayment", { paymentId: deposit, reference: "a", amount: 101 })).toBe(
      "invalid_request",
    );
    desk.accept("confirmPayment", { paymentId: deposit, reference: "a" });
    desk.accept("confirmPayment", { paymentId: withdrawal, reference: "b" });
    expect(desk.answer("enterPayment", entered("chargeback", 101, "c"))).toBe("invalid_request");
    desk.accept("enterPayment", entered("chargeback", 100, "c"));
  });
});

describe("the end of a payment", () => {
  test("by its owner is only for a deposit that waits", () => {
    const desk = cashier();
    const [deposit, withdrawal] = [ask(desk, "deposit"), ask(desk, "withdrawal")];
    const cancel = (paymentId: number, user: object = alice) =>
      refused(desk, "cancelPayment", { ...user, paymentId });
    expect(cancel(deposit, bob)).toEqual({ code: "payment_not_found", paymentId: deposit });
    expect(cancel(3)).toEqual({ code: "payment_not_found", paymentId: 3 });
    expect(cancel(withdrawal)).toEqual(closed("requested"));
    desk.accept("cancelPayment", { ...alice, paymentId: deposit });
    expect(cancel(deposit)).toEqual(closed("cancelled"));
  });

  test("by a cashier gives a withdrawal back once, also within 30 days of its confirmation", () => {
    const desk = cashier();
    const fail = (paymentId: number) => ({ paymentId, reason });
    for (const kind of ["withdrawal", "withdrawal", "deposit"])
      desk.accept("enterPayment", entered(kind, 100, `r${desk.book.index}`));
    desk.accept("failPayment", fail(ask(desk, "withdrawal", 7)));
    expect(desk.book.audit().items[0]).toMatchObject({
      action: "failPayment",
      reason,
      after: { state: "failed" },
    });
    expect(refused(desk, "failPayment", fail(4))).toEqual(closed("failed"));
    expect(refused(desk, "failPayment", fail(3))).toEqual(closed("confirmed"));
    desk.now = START + 30 * DAY - 1;
    expect(desk.accept("failPayment", fail(1)).payment).toMatchObject({ state: "failed", reason });
    desk.now++;
    expect(refused(desk, "failPayment", fail(2))).toEqual(closed("confirmed"));
    expect([desk.gain(), desk.book.totals().withdrawals]).toEqual([0, 100]);
  });
});

test("a cashier's entry needs an account, and only a chargeback may make a debt", () => {
  const desk = cashier();
  expect(desk.answer("enterPayment", { ...entered("deposit", 1, "a"), userId: "nobody" })).toBe(
    "invalid_request",
  );
  expect(refused(desk, "enterPayment", entered("withdrawal", GIFT + 1, "a"))).toMatchObject({
    code: "insufficient_balance",
  });
  desk.accept("enterPayment", entered("chargeback", GIFT, "a"));
  expect(desk.accept("enterPayment", entered("chargeback", 5, "b")).balance).toBe(-5);
  expect(desk.book.totals()).toMatchObject({ chargebacks: GIFT + 5, debts: 5, deposits: 0 });
  expect(desk.book.audit().items[0]).toMatchObject({ action: "enterPayment", after: { kind: "chargeback" } });
});

test("lists have the waiting payments oldest first, all others newest first, and no cursor leads to another's", () => {
  const desk = cashier();
  ask(desk, "deposit");
  ask(desk, "deposit", 1, bob);
  ask(desk, "withdrawal");
  ask(desk, "deposit", 1, bob);
  desk.accept("enterPayment", entered("deposit", 1, "a"));
  const list = (query: object) => idsOf(desk.book.payments(query));
  expect([list({}), list({ cursor: 3 }), list({ cursor: 99, limit: 2 })]).toEqual([
    [5, 4, 3, 2, 1],
    [2, 1],
    [5, 4],
  ]);
  expect([list({ kind: "withdrawal" }), list({ state: "confirmed" })]).toEqual([[3], [5]]);
  expect([list({ state: "requested" }), list({ state: "requested", cursor: 2 })]).toEqual([
    [1, 2, 3, 4],
    [3, 4],
  ]);
  expect([list({ userId: BOB }), list({ userId: BOB, cursor: 4 }), list({ userId: BOB, cursor: 3 })]).toEqual(
    [[4, 2], [2], []],
  );
});

test("each of many references is found again, also after a restore", async () => {
  const desk = cashier();
  const send = (to: Desk) =>
    Array.from(
      { length: 70 },
      (_, at) => to.accept("enterPayment", entered("deposit", 1, `r${at}`)).payment.id,
    );
  const ids = send(desk);
  ask(desk, "withdrawal");
  const copy = Object.assign(new Desk(), { book: await restored(desk) });
  expect([send(desk), send(copy)]).toEqual([ids, ids]);
  expect(copy.book.totals()).toEqual(desk.book.totals());
});

test("a payment in the archive gets the answers that it got in memory, until it is forgotten", () => {
  const desk = cashier(new ArchivingDesk());
  desk.policy = { rows: 1 };
  const first = desk.accept("confirmPayment", { paymentId: ask(desk, "deposit"), reference: "a" });
  desk.accept("cancelPayment", { ...alice, paymentId: ask(desk, "deposit") });
  desk.age(40);
  const young = ask(desk, "deposit");
  const again = { payment: first.payment, changed: false };
  expect(desk.accept("confirmPayment", { paymentId: 1, reference: "a" })).toMatchObject(again);
  expect(desk.accept("enterPayment", entered("deposit", 100, "a"))).toMatchObject(again);
  expect(desk.refusal("confirmPayment", { paymentId: young, reference: "a" })).toEqual({
    code: "reference_used",
    paymentId: 1,
  });
  expect(desk.refusal("confirmPayment", { paymentId: 2, reference: "b" })).toEqual(closed("cancelled"));
  expect(desk.refusal("cancelPayment", { ...alice, paymentId: 1 })).toEqual(closed("confirmed"));
  expect(desk.refusal("failPayment", { paymentId: 2, reason })).toEqual(closed("cancelled"));
  desk.accept("cancelPayment", { ...alice, paymentId: young });
  desk.accept("enterPayment", entered("deposit", 1, "c"));
  desk.now += 400 * DAY;
  desk.accept("forgetArchive", { before: START + 41 * DAY, reason });
  expect(desk.answer("enterPayment", entered("deposit", 100, "a"))).toBe("reference_used");
  expect(desk.accept("enterPayment", entered("deposit", 1, "c")).changed).toBe(false);
});
