// @module-tag feature
import { expect, test } from "vitest";
import { userId } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, deskWith, GIFT, match, reason, RESULT } from "../contract/desk.ts";

const ALICE = userId("alice");
const credit = (amount: number, more = {}) => ({ userId: ALICE, amount, reason, ...more });

function opened(config?: Parameters<typeof deskWith>[1]) {
  const desk = deskWith(match([RESULT]), config);
  desk.accept("openAccount", { actor: ALICE });
  return desk;
}

test("a credit moves the house's money, and both statements and the audit log name it", () => {
  const desk = opened();
  const { book } = desk;
  const house = book.totals().house - 250;
  expect(desk.apply(command("creditCustomer", credit(250)))).toMatchObject({
    outcome: { balance: GIFT + 250 },
    events: [
      { type: "balanceChanged", balance: GIFT + 250 },
      { type: "bookChanged", house },
    ],
  });
  expect(book.transactions(ALICE).items[0]).toMatchObject({ cause: "adjustment", credit: true, amount: 250 });
  expect(book.houseStatement({}).items[0]).toMatchObject({ cause: "credit", amount: -250, userId: ALICE });
  expect(book.audit({}).items[0]).toMatchObject({ actor: "admin", reason, after: { balance: GIFT + 250 } });
});

test("it takes the house's free money to the cent, and no market's reserve", () => {
  const desk = opened({ openingBankroll: 2 * GIFT });
  const { house } = desk.book.totals();
  const tooMuch = credit(house + 1, { key: "too-much" });
  const refusal = { code: "house_underfunded", house, margin: house + 1 };
  expect([1, 2].map(() => desk.refusal("creditCustomer", tooMuch))).toEqual([refusal, refusal]);
  expect(desk.answer("creditCustomer", credit(house))).toBe("accepted");
});

test("it needs an account, a reason and version 7", () => {
  expect(opened().refusal("creditCustomer", credit(1, { userId: "nobody" }))).toMatchObject({
    path: "userId",
  });
  expect(opened().refusal("creditCustomer", credit(1, { reason: " " }))).toMatchObject({ path: "reason" });
  expect(opened({ version: 6 }).answer("creditCustomer", credit(1))).toBe("book_version");
});

test("its key lasts beyond the archive", () => {
  const desk = new ArchivingDesk();
  desk.policy = { rows: 1 };
  desk.accept("openAccount", { actor: ALICE });
  const key = "complaint-17";
  const first = desk.accept("creditCustomer", credit(250, { key }));
  for (const days of [2, 400]) {
    desk.age(days);
    expect(desk.accept("creditCustomer", credit(250, { key }))).toEqual(first);
    expect(desk.answer("creditCustomer", credit(251, { key }))).toBe("idempotency_conflict");
  }
  expect(desk.book.archive.segments.at(-1)?.keys).toBe(1);
  expect(desk.gain()).toBe(250);
});

test("it is not paid in, so its withdrawal is reviewed as profit", () => {
  const desk = opened({ rules: { payments: "cashier", welcome: { amount: 0, stakeFirst: false } } });
  desk.accept("setRules", { reviewProfit: { personMax: 249 }, reason });
  desk.accept("creditCustomer", credit(250));
  desk.accept("requestPayment", { actor: ALICE, kind: "withdrawal", amount: 250 });
  expect(desk.book.reviews.withdrawal(1)?.profit).toBe(250);
  expect(desk.book.totals().deposits).toBe(0);
});

test("a welcome gift that must be staked first does not lock it", () => {
  const desk = opened({ rules: { welcome: { amount: 1_000, stakeFirst: true } } });
  desk.accept("creditCustomer", credit(250));
  expect(desk.book.account(ALICE)?.withdrawable).toBe(250);
});
