// @module-tag feature
import { expect, test } from "vitest";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ROWS_AT_ONCE } from "../../src/features/club/level.ts";
import { userId } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, deskWith, GIFT, match, reason, RESULT } from "../contract/desk.ts";
import { readClose } from "../months/read-close.ts";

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

const reversal = (amount: number, more = {}) => ({
  ...credit(amount),
  creditId: 1,
  reason: "A typo",
  ...more,
});

function credited(config?: Parameters<typeof deskWith>[1]) {
  const desk = opened(config);
  desk.accept("creditCustomer", credit(250));
  return desk;
}

test("a reversal returns the money to the house, with a reason for the customer and a line in the close", () => {
  const desk = credited();
  const { book } = desk;
  const house = book.totals().house + 225;
  expect(desk.accept("reverseCredit", reversal(225))).toMatchObject({ balance: GIFT + 25 });
  expect(book.totals().house).toBe(house);
  const [taken, given] = book.transactions(ALICE).items;
  expect(taken).toMatchObject({
    cause: "adjustment",
    credit: true,
    creditId: 1,
    amount: -225,
    reason: "A typo",
  });
  expect([given?.creditId, given?.reason]).toEqual([1, undefined]);
  expect(book.houseStatement({}).items[0]).toMatchObject({ cause: "credit", amount: 225 });
  expect(readClose(book, { from: 0, until: book.at + 1 }).lines).toMatchObject({
    credits: { balances: 250 },
    creditsReversed: { balances: -225, house: 225, bank: 0 },
  });
});

test("reversals add up to at most the credit", () => {
  const desk = credited();
  desk.accept("reverseCredit", reversal(200));
  expect(desk.refusal("reverseCredit", reversal(51))).toMatchObject({ path: "amount" });
  desk.accept("reverseCredit", reversal(50));
  expect(desk.gain()).toBe(0);
});

test("a reversal takes only the free balance, and no locked gift", () => {
  const desk = credited({ rules: { welcome: { amount: 1_000, stakeFirst: true } } });
  desk.accept("withdraw", { actor: ALICE, amount: 150 });
  const refusal = { code: "insufficient_balance", balance: 1_100, withdrawable: 100 };
  expect([1, 2].map(() => desk.refusal("reverseCredit", reversal(101, { key: "k" })))).toEqual([
    refusal,
    refusal,
  ]);
  desk.accept("reverseCredit", reversal(100));
  expect(desk.book.account(ALICE)).toMatchObject({ balance: 1_000, withdrawable: 0 });
});

test("a reversal needs a reason, and this customer's credit from version 8", () => {
  const desk = credited();
  desk.accept("openAccount", { actor: "bob" });
  desk.accept("reverseCredit", reversal(1));
  for (const wrong of [{ userId: "bob" }, { userId: "nobody" }, { creditId: 2 }, { creditId: 3 }])
    expect(desk.refusal("reverseCredit", reversal(1, wrong))).toMatchObject({
      message: "is not a credit of this customer",
    });
  expect(desk.refusal("reverseCredit", reversal(1, { reason: " " }))).toMatchObject({ path: "reason" });
  const older = credited({ version: 7 });
  expect(older.answer("reverseCredit", reversal(1))).toBe("book_version");
  expect(older.book.transactions(ALICE).items[0]).not.toHaveProperty("creditId");
});

test("a new season ends the time for a reversal", () => {
  const desk = credited({ rules: { payments: "none" } });
  desk.accept("startSeason", { season: 2 });
  expect(desk.refusal("reverseCredit", reversal(1))).toMatchObject({
    message: "was given in an earlier season",
  });
  desk.accept("creditCustomer", credit(250));
  desk.accept("reverseCredit", reversal(1, { creditId: 2 }));
});

test("a credit is reversible for 30 days, and the archive keeps a reversal's key and reason", () => {
  const desk = new ArchivingDesk();
  desk.policy = { rows: 1 };
  desk.accept("openAccount", { actor: ALICE });
  desk.accept("creditCustomer", credit(250));
  desk.age(29);
  const first = desk.accept("reverseCredit", reversal(100, { key: "typo" }));
  for (const days of [1, 400]) {
    desk.accept("deposit", { actor: ALICE, amount: 1 });
    desk.age(days);
    expect(desk.refusal("reverseCredit", reversal(1))).toMatchObject({
      message: "can be reversed only within 30 days",
    });
    expect(desk.accept("reverseCredit", reversal(100, { key: "typo" }))).toEqual(first);
  }
  expect(stateOf.get(desk.book)?.credits.isArchived(2)).toBe(true);
  expect(desk.book.transactions(ALICE).items[2]).toMatchObject({ amount: -100, reason: "A typo" });
});

test("a credit that the new season's reset is about to erase cannot be reversed", () => {
  const desk = opened({ rules: { payments: "none" } });
  for (let count = 0; count < ROWS_AT_ONCE; count++) desk.accept("openAccount", { actor: `fan${count}` });
  desk.accept("startSeason", { season: 2 });
  desk.accept("creditCustomer", credit(250));
  expect([
    desk.book.transactions(ALICE).items[0]?.amount,
    desk.answer("reverseCredit", reversal(250)),
  ]).toEqual([-250, "invalid_request"]);
});

test("a credit does not refill a welcome gift that a chargeback has taken", () => {
  const desk = opened({ rules: { welcome: { amount: GIFT, stakeFirst: true } } });
  desk.accept("enterPayment", { userId: ALICE, kind: "chargeback", amount: 1_000, reference: "cb-1" });
  desk.accept("creditCustomer", credit(250));
  desk.accept("reverseCredit", reversal(200));
  expect(desk.book.account(ALICE)).toMatchObject({ balance: GIFT - 950, withdrawable: 50 });
});
