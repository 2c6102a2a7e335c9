// @module-tag feature
// Rules, the welcome gift, pushes in cash-outs, debts, terms and limits.

import { expect, it } from "vitest";
import { BOOK_VERSION } from "../../src/index.ts";
import { ALICE, BOB, HOUR, START } from "../fixtures.ts";
import {
  type Desk,
  deskWith,
  GIFT,
  MARGIN,
  market,
  match,
  NO_LIMITS,
  prices,
  RESULT,
  race,
  reason,
  TOTAL,
} from "./desk.ts";

it("a new book has the documented rules, and prices a game at about 103 percent", () => {
  const desk = deskWith(undefined, { rules: {} });
  expect(desk.book.rules()).toEqual({
    version: BOOK_VERSION,
    multiples: { payoutMax: 1_000_000, loadFactor: 1, builderCutBp: 500 },
    currency: { code: "XXX", exponent: 2 },
    welcome: { amount: 10_000, stakeFirst: true },
    shareBp: 10_000,
    saleCutBp: 400,
    pricing: {
      strategy: "ratio/pre",
      virtualStake: 200_000,
      commissionBp: 500,
      margin: 5000,
      marginMax: 200_000,
      tick: 100,
    },
  });
  desk.accept("createGame", { question: "Who wins?", category: "real", outcomes: ["A", "B"], pricing: {} });
  expect(desk.game(1).outcomes.map(({ odds }) => odds)).toEqual(prices(1.95, 1.95));
});

it("the welcome gift stays locked after a void bet, and new rules hold only for new accounts", () => {
  const desk = deskWith(match([TOTAL]), { rules: {} });
  desk.accept("deposit", { actor: "alice", amount: 500 });
  desk.accept("setRules", { welcome: { amount: 700, stakeFirst: false }, reason });
  expect(desk.refusal("withdraw", { actor: "alice", amount: 501 })).toEqual({
    code: "insufficient_balance",
    balance: 10_500,
    withdrawable: 500,
  });
  desk.accept("voidBet", { betId: desk.place(1, 1, 4000), reason });
  expect(desk.book.account(ALICE)).toMatchObject({ balance: 10_500, withdrawable: 500 });
  desk.accept("openAccount", { actor: "bob" });
  expect(desk.book.account(BOB)).toMatchObject({ balance: 700, withdrawable: 700 });
});

it("a withdrawal as the first request of an account cannot take the gift", () => {
  expect(deskWith(undefined, { rules: {} }).answer("withdraw", { actor: "alice", amount: 1 })).toBe(
    "insufficient_balance",
  );
});

it.each([
  [2.5, 4, 1425],
  [2, 4, 1318],
  [2.25, 4, 1371],
  [2, 1.9, 900],
])("at version 3, 10.00 at 1.90 on over %d, with under now at %d, sells for %i", (line, under, price) => {
  const desk = deskWith(match([market("total", [1.9, 1.9], line)]), { version: 3 });
  const betId = desk.place(1, 1, 1000);
  desk.accept("setPrices", { gameId: 1, odds: prices(1.25, under) });
  expect(desk.accept("cashOut", { actor: "alice", betId, price, accept: "any" }).price).toBe(price);
  expect(desk.game(1).outcomes[1]?.staked).toBe(1900 - price);
});

it("a debt is not the house's money, and a write-off pays it once", () => {
  const desk = deskWith(match([RESULT]), { openingBankroll: GIFT + MARGIN });
  desk.place(1, 1, 1000);
  desk.record({ state: "final", score: [1, 0] });
  desk.accept("withdraw", { actor: "alice", amount: GIFT + 1000 });
  desk.record({ state: "final", score: [1, 1] }, { reason });
  expect(desk.book.totals()).toMatchObject({
    house: MARGIN + 1000,
    balances: -2000,
    debts: 2000,
    customerFunds: 0,
  });
  const underfunded = { code: "house_underfunded", house: MARGIN - 1000, margin: MARGIN };
  expect(desk.refusal("putFixture", match([RESULT], { ref: "b", inPlay: true }))).toEqual(underfunded);
  expect(
    desk.refusal("createGame", {
      question: "Who wins?",
      category: "real",
      outcomes: ["A", "B"],
      pricing: TOTAL.pricing,
    }),
  ).toEqual(underfunded);
  for (const written of [2000, 0]) {
    expect(desk.accept("writeOff", { userId: "alice", reason })).toMatchObject({ written, balance: 0 });
    expect(desk.statement().at(-1)).toBe("adjustment 2000");
  }
  expect(desk.book.totals()).toMatchObject({ house: MARGIN - 1000, debts: 0 });
});

it("no withdrawal takes more than the book has, even if a correction pays the same stakes twice", () => {
  const desk = deskWith(match([market("drawNoBet", [2, 2], undefined, 1000)]), {
    openingBankroll: 1000,
    rules: { welcome: { amount: 0, stakeFirst: false } },
  });
  for (const [at, actor] of ["alice", "bob"].entries()) {
    desk.accept("deposit", { actor, amount: 1000 });
    desk.place(1, at + 1, 1000, actor);
  }
  desk.record({ state: "final", score: [1, 0] });
  desk.accept("withdraw", { actor: "alice", amount: 2000 });
  desk.record({ state: "final", score: [0, 1] }, { reason });
  expect(desk.refusal("withdraw", { actor: "bob", amount: 2000 })).toEqual({
    code: "insufficient_balance",
    balance: 2000,
    withdrawable: 1000,
  });
  desk.accept("addBankroll", { amount: 1000, reason });
  expect(desk.answer("withdraw", { actor: "bob", amount: 2000 })).toBe("accepted");
});

it("a customer's cap is the lower of the maximum stake and the share, and new terms replace all old ones", () => {
  const desk = deskWith(match([RESULT]));
  desk.accept("openAccount", { actor: "alice" });
  desk.accept("setRules", { shareBp: 5000, reason });
  for (const [terms, cap] of [
    [{ stakeMax: 700, shareBp: 2500 }, 700],
    [{ shareBp: 7500 }, 75_000],
    [{}, 50_000],
    [{ stakeMax: 0 }, 0],
  ] as const) {
    desk.accept("setTerms", { userId: "alice", ...terms, reason });
    expect(desk.book.terms(ALICE)).toEqual(terms);
    expect(desk.refusal("placeBet", desk.slip(1, 1, cap + 1))).toEqual({ code: "stake_above_cap", cap });
  }
  expect(desk.answer("withdraw", { actor: "alice", amount: GIFT })).toBe("accepted");
});

it.each<[string, (desk: Desk) => unknown]>([
  ["a void bet", (desk) => desk.accept("voidBet", { betId: 1, reason })],
  ["a void game", (desk) => desk.accept("voidGame", { gameId: 1, reason })],
  ["a push", (desk) => desk.record({ state: "abandoned" })],
  ["a withdrawn outcome", (desk) => desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt1", reason })],
])("%s frees what its stake still uses of the stake limit, and no more", (_, refund) => {
  for (const hoursLater of [1, 30]) {
    const desk = deskWith(race(3, [market("outright", [2, 3, 4])]));
    desk.accept("putFixture", match([TOTAL], { startsAt: START + 40 * HOUR }));
    desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, stake: { day: 1000 } } });
    desk.place(1, 1, 600);
    desk.now = START + hoursLater * HOUR;
    desk.place(2, 1, 300);
    refund(desk);
    expect(desk.refusal("placeBet", desk.slip(2, 1, 701))).toMatchObject({
      code: "limit_reached",
      remaining: 700,
    });
  }
});
