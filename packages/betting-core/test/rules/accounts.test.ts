// @module-tag feature
import { describe, expect, test } from "vitest";
import { DEPOSITS_MAX, WELCOME_DEBT_MAX } from "../../src/kernel/base/money.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { Desk, deskWith, GIFT, match, NO_LIMITS, reason, RESULT } from "../contract/desk.ts";
import { ALICE, BOB, DAY, START } from "../fixtures.ts";
import { alice, atVersion, bob, pretend, pretendFull, refused, told } from "./edges.ts";

const pay = (amount: number) => ({ ...alice, amount });
const withdrawable = (desk: Desk) => desk.book.account(ALICE)!.withdrawable;
const dailyShare = (remaining: number) => ({
  code: "limit_reached",
  limit: "deposit",
  window: "day",
  remaining,
});

describe("a new account", () => {
  test.each([
    ["openAccount", {}, ["balance welcome", "bookChanged"], []],
    ["setLimits", { limits: NO_LIMITS }, ["balance welcome", "bookChanged"], []],
    ["deposit", { amount: 1 }, ["balance deposit", "bookChanged"], ["balance deposit"]],
    ["withdraw", { amount: 1 }, ["balance withdrawal", "bookChanged"], ["balance withdrawal"]],
  ] as const)("by %s changes the house's money, and tells of it once", (type, fields, first, second) => {
    const desk = deskWith();
    const { house } = desk.book.totals();
    expect([told(desk, type, { ...alice, ...fields }), told(desk, type, { ...alice, ...fields })]).toEqual([
      first,
      second,
    ]);
    expect(desk.book.totals().house).toBe(house - GIFT);
  });

  test("gets its gift until the house's debt would pass its bound", () => {
    const desk = new Desk();
    pretend(desk, { house: GIFT - WELCOME_DEBT_MAX });
    expect([alice, bob].map((user) => desk.accept("openAccount", user).balance)).toEqual([GIFT, 0]);
  });

  test("keeps the time of its opening in the archive", () => {
    const desk = new ArchivingDesk();
    desk.policy = { rows: 1 };
    desk.accept("openAccount", alice);
    const before = desk.book.account(ALICE);
    desk.age(40);
    desk.files.isReadable = false;
    expect(desk.book.account(ALICE)).toEqual(before);
    desk.accept("openAccount", bob);
    expect(desk.book.account(BOB)!.openedAt).toBe(desk.now);
  });
});

describe("customers move their own money", () => {
  test.each([["cashier"], ["none"]])("not under the rule payments: %s", (payments) => {
    const desk = deskWith();
    desk.accept("setRules", { payments, reason });
    for (const type of ["deposit", "withdraw"] as const)
      expect(refused(desk, type, pay(1))).toEqual({ code: "payments_off" });
  });

  test("only once they are verified, where the rules ask for that", () => {
    const desk = deskWith();
    desk.accept("openAccount", alice);
    desk.accept("setRules", { verifiedOnly: true, reason });
    for (const type of ["deposit", "withdraw"] as const)
      expect(refused(desk, type, pay(1))).toEqual({ code: "not_verified" });
    desk.accept("setTerms", { userId: "alice", verified: true, reason });
    desk.accept("deposit", pay(5));
    desk.accept("withdraw", pay(2));
    expect(desk.book.totals()).toMatchObject({ deposits: 5, withdrawals: 2 });
    expect(desk.book.transactions(ALICE).items[0]).not.toHaveProperty("paymentId");
  });

  test("out up to the last cent, and a refusal names what they can have", () => {
    const desk = deskWith();
    const tooLittle = { code: "insufficient_balance", balance: GIFT, withdrawable: GIFT };
    expect(refused(desk, "withdraw", pay(GIFT + 1))).toStrictEqual(tooLittle);
    expect(desk.accept("withdraw", pay(GIFT)).balance).toBe(0);
  });

  test("out only as far as the book has cash, whichever way money has left", () => {
    const desk = deskWith(undefined, { openingBankroll: 1_000 });
    desk.accept("deposit", { ...bob, amount: 500 });
    desk.accept("withdraw", pay(100));
    desk.accept("enterPayment", { userId: "bob", kind: "chargeback", amount: 20, reference: "a" });
    desk.accept("setRules", { payments: "cashier", reason });
    desk.accept("requestPayment", { ...bob, kind: "withdrawal", amount: 3 });
    const request = { ...alice, kind: "withdrawal", amount: 1_378 };
    expect(refused(desk, "requestPayment", request)).toMatchObject({ withdrawable: 1_377 });
    desk.accept("requestPayment", { ...request, amount: 1_377 });
    desk.accept("enterPayment", { userId: "bob", kind: "chargeback", amount: 20, reference: "b" });
    expect(refused(desk, "requestPayment", request)).toMatchObject({ withdrawable: 0 });
  });

  test("out whatever the cash is in a book of version 1, but not of version 2", () => {
    const [first, second] = [undefined, { welcome: { amount: 100, stakeFirst: false } }].map(
      (rules) =>
        new Desk({
          openingBankroll: 10,
          version: undefined,
          rules,
          ...(!rules && { welcomeBalance: 100 }),
        } as never),
    );
    expect(first!.refusal("withdraw", pay(101))).toStrictEqual({
      code: "insufficient_balance",
      balance: 100,
    });
    first!.accept("withdraw", pay(100));
    expect(second!.refusal("withdraw", pay(11))).toMatchObject({ withdrawable: 10 });
  });
});

describe("a book whose deposits fill half of its capacity", () => {
  test("takes each deposit up to that half, and then a share of the rest from an account in a day", () => {
    const desk = new Desk();
    const most = 100_000_000_000;
    pretend(desk, { deposits: DEPOSITS_MAX / 2 - 3 * most });
    for (let count = 0; count < 3; count++) desk.accept("deposit", pay(most));
    expect(refused(desk, "deposit", pay(1))).toEqual(dailyShare(0));
  });

  test.each([[2], [15], [16], [17]])(
    "counts the %i deposits of the last 24 hours, and no other row",
    (count) => {
      const desk = new Desk();
      desk.accept("deposit", pay(500));
      desk.now += DAY;
      desk.accept("withdraw", pay(7));
      for (let each = 0; each < count; each++) desk.accept("deposit", pay(10));
      pretend(desk, { deposits: DEPOSITS_MAX - 10_009_999 });
      const left = 1_000 - 10 * count;
      expect(refused(desk, "deposit", pay(left + 1))).toEqual(dailyShare(left));
      expect(refused(desk, "deposit", { ...bob, amount: 1_001 })).toEqual(dailyShare(1_000));
      desk.accept("deposit", pay(left));
      desk.accept("setLimits", { ...bob, limits: { ...NO_LIMITS, deposit: { week: 5 } } });
      expect(refused(desk, "deposit", { ...bob, amount: 6 })).toMatchObject({ window: "week", remaining: 5 });
    },
  );

  test("or whose ledger is full, takes no deposit and no bet, and still pays out", () => {
    const desk = deskWith(match([RESULT]));
    pretendFull(desk);
    expect(refused(desk, "deposit", pay(1))).toEqual(dailyShare(0));
    expect(desk.refusal("placeBet", desk.slip(1, 1, 100))).toEqual({ code: "stake_above_cap", cap: 0 });
    desk.accept("withdraw", pay(1));
  });
});

describe("a gift that must be staked first", () => {
  const giving = (version: 2 | 3): Desk => {
    const desk = deskWith(match([RESULT]), {
      rules: { welcome: { amount: 1_000, stakeFirst: true } },
      ...atVersion(version),
    });
    expect(refused(desk, "withdraw", pay(1))).toMatchObject({ withdrawable: 0 });
    desk.accept("deposit", pay(50));
    expect(withdrawable(desk)).toBe(50);
    return desk;
  };

  test("is freed by each stake in a book of version 2, but not twice by a corrected one", () => {
    const desk = giving(2);
    desk.accept("voidBet", { betId: desk.place(1, 1, 300), odds: 19_000, reason });
    expect(withdrawable(desk)).toBe(50);
    desk.accept("voidBet", { betId: 2, reason });
    expect(withdrawable(desk)).toBe(350);
    for (let count = 0; count < 40; count++) desk.accept("deposit", pay(1));
    expect([withdrawable(desk), withdrawable(desk)]).toEqual([390, 390]);
    desk.accept("voidBet", { betId: desk.place(1, 1, 701), reason });
    expect(withdrawable(desk)).toBe(1_090);
  });

  test("is freed only by won and lost stakes from version 3 on", () => {
    const desk = giving(3);
    desk.place(1, 1, 300);
    desk.place(1, 2, 100);
    desk.accept("voidBet", { betId: desk.place(1, 3, 200), reason });
    expect(withdrawable(desk)).toBe(0);
    desk.record({ state: "final", score: [1, 0] });
    expect(withdrawable(desk)).toBe(1_250 - 600);
  });
});

test("a statement ends before the time that is asked for, and no cursor leads into another's", () => {
  const desk = deskWith();
  desk.accept("deposit", pay(1));
  desk.accept("deposit", { ...bob, amount: 9 });
  desk.now++;
  desk.accept("deposit", pay(2));
  const amounts = (query: object) => desk.book.transactions(ALICE, query).items.map(({ amount }) => amount);
  expect([amounts({}), amounts({ to: START + 1 }), amounts({ to: START })]).toEqual([
    [2, 1, GIFT],
    [1, GIFT],
    [],
  ]);
  expect([5, 4, 6].map((cursor) => amounts({ cursor }))).toEqual([[1, GIFT], [], []]);
  expect(desk.book.transactions("carol" as never).items).toEqual([]);
});
