// @module-tag feature
// What a waiting bet holds, and sales that wait.

import { expect, it } from "vitest";
import { betId, unixMillis, userId } from "../../src/index.ts";
import { command, type Desk, deskWith, GIFT, KICK_OFF, match, NO_LIMITS, prices, TOTAL } from "./desk.ts";

const ALICE = userId("alice");
const DELAY_MS = 5_000;

function inPlay(): Desk {
  const desk = deskWith(match([TOTAL], { inPlay: true, delayMs: DELAY_MS }));
  desk.place(1, 1, 1_000);
  desk.kickOff();
  return desk;
}

it("nothing else can spend the stake of a waiting bet, and the balance stays", () => {
  const desk = inPlay();
  desk.accept("withdraw", { actor: "alice", amount: GIFT - 6_000 });
  expect(desk.answer("placeBet", desk.slip(1, 1, 4_000))).toBe("waiting");
  expect(desk.book.account(ALICE)).toMatchObject({ balance: 5_000, withdrawable: 1_000 });
  expect(desk.answer("withdraw", { actor: "alice", amount: 1_001 })).toBe("insufficient_balance");
  expect(desk.refusal("placeBet", desk.slip(1, 2, 1_001))).toEqual({
    code: "insufficient_balance",
    balance: 5_000,
    held: 4_000,
  });
  desk.accept("withdraw", { actor: "alice", amount: 1_000 });
  desk.tick(KICK_OFF + DELAY_MS);
  expect(desk.bet(2)).toMatchObject({ stake: 4_000, status: "open" });
});

it("a waiting bet counts against the limits, and no later limit or exclusion refuses it", () => {
  const desk = inPlay();
  desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, stake: { day: 5_000 } } });
  desk.answer("placeBet", desk.slip(1, 1, 3_000));
  expect(desk.refusal("placeBet", desk.slip(1, 1, 1_001))).toMatchObject({
    code: "limit_reached",
    remaining: 1_000,
  });
  const limits = { ...NO_LIMITS, loss: { day: 1 }, excludedUntil: KICK_OFF + 100 * DELAY_MS };
  desk.accept("setLimits", { actor: "alice", limits });
  desk.tick(KICK_OFF + DELAY_MS);
  expect(desk.bet(2).stake).toBe(3_000);
});

/** The house has 1 000.00 of free money. Games 1 and 2 are in play, and game 3 is not. */
function poorHouse(): Desk {
  const total = (line: number) => ({
    type: "total",
    line,
    pricing: { odds: prices(1.1, 6), margin: 100, marginMax: 200_000 },
  });
  const desk = deskWith(match([total(2), total(6)], { inPlay: true, delayMs: DELAY_MS }), {
    openingBankroll: 100_300,
    rules: { welcome: { amount: 0, stakeFirst: false } },
  });
  desk.accept("putFixture", match([total(2)], { ref: "later", startsAt: KICK_OFF + 100 * DELAY_MS }));
  desk.accept("deposit", { actor: "alice", amount: 1_000_000 });
  return desk;
}

function useUpTheHouse(desk: Desk): void {
  for (let round = 0; round < 50; round++) desk.answer("placeBet", desk.slip(3, 2, 400));
  expect(desk.answer("placeBet", desk.slip(3, 2, 400))).toBe("stake_above_cap");
}

it.each([10_000, 5_000])(
  "using up the house's money elsewhere refuses no waiting bet, at a share of %i",
  (shareBp) => {
    const desk = poorHouse();
    desk.accept("setTerms", { userId: "alice", shareBp, reason: "A test" });
    desk.kickOff();
    const slips = [1, 2].map((game) => desk.slip(game, 2, 3_000, { key: `game ${game}` }));
    for (const slip of slips) expect(desk.answer("placeBet", slip)).toBe("waiting");
    useUpTheHouse(desk);
    desk.tick(KICK_OFF + DELAY_MS);
    for (const slip of slips) expect(desk.answer("placeBet", slip)).toBe("accepted");
    expect(desk.book.totals().house).toBeGreaterThanOrEqual(0);
  },
);

it("using up the house's money elsewhere refuses no waiting sale", () => {
  const desk = poorHouse();
  desk.place(1, 1, 1_000);
  desk.kickOff();
  desk.accept("setPrices", { gameId: 1, odds: prices(1.01, 30) });
  desk.answer("placeBet", desk.slip(1, 2, 100, { accept: "any" }));
  desk.tick(KICK_OFF + DELAY_MS);
  desk.answer("placeBet", desk.slip(1, 2, 40, { accept: "any" }));
  desk.tick(desk.now + DELAY_MS);
  expect(desk.answer("requestCashOut", { actor: "alice", betId: 1, price: 1, accept: "any" })).toBe(
    "waiting",
  );
  useUpTheHouse(desk);
  desk.tick(desk.now + DELAY_MS);
  expect(desk.bet(1).status).toBe("cashedOut");
});

it("an account has at most 20 bets and sales that wait", () => {
  const desk = inPlay();
  const sale = { actor: "alice", betId: 1, price: 1, accept: "any" };
  for (let count = 1; count < 20; count++) desk.answer("placeBet", desk.slip(1, 1, 100));
  expect(desk.answer("requestCashOut", sale)).toBe("waiting");
  expect(desk.answer("requestCashOut", sale)).toBe("too_many_waiting");
  expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("too_many_waiting");
  expect(desk.answer("placeBet", desk.slip(1, 1, 100, { actor: "bob" }))).toBe("waiting");
});

it("a sale in play waits, gets the price of that later moment, and its key then gives that answer", () => {
  const desk = inPlay();
  expect(desk.book.cashOutPrice(betId(1), ALICE, unixMillis(desk.now))).toMatchObject({
    price: 912,
    delayMs: DELAY_MS,
  });
  const sale = { actor: "alice", key: "sale", betId: 1, price: 900, accept: "better" };
  expect(desk.answer("cashOut", { ...sale, key: "at once" })).toBe("no_cash_out");
  const waiting = desk.apply(command("requestCashOut", sale)).outcome;
  expect(waiting).toMatchObject({ status: "waiting", waiting: { betId: 1, decideAt: KICK_OFF + DELAY_MS } });
  expect(desk.apply(command("requestCashOut", sale)).outcome).toEqual(waiting);
  desk.accept("setPrices", { gameId: 1, odds: prices(1.2, 3.8) });
  desk.tick(KICK_OFF + DELAY_MS);
  expect(desk.accept("requestCashOut", sale)).toMatchObject({ price: 1_462, balance: GIFT + 462 });
  expect(desk.bet(1).status).toBe("cashedOut");
});

it("a stop refuses what waits, frees its stake, and the refused bets stay listed for seven days", () => {
  const desk = inPlay();
  const sale = { actor: "alice", key: "sale", betId: 1, price: 1, accept: "any" };
  desk.answer("requestCashOut", sale);
  for (let stake = 101; stake <= 125; stake++) {
    desk.answer("placeBet", desk.slip(1, 2, stake));
    desk.accept("suspendGame", { gameId: 1 });
    desk.accept("resumeGame", { gameId: 1 });
    desk.tick(desk.now + DELAY_MS);
  }
  expect(desk.answer("requestCashOut", sale)).toBe("betting_closed");
  expect(desk.book.account(ALICE)?.withdrawable).toBe(GIFT - 1_000);
  const refused = desk.book.refusedBets(ALICE);
  expect(refused).toHaveLength(20);
  expect(refused[0]).toMatchObject({ stake: 125, outcome: "opt2", code: "betting_closed", at: desk.now });
  expect(desk.book.refusedBets(ALICE, unixMillis(desk.now + 7 * 86_400_000))).toEqual([]);
});
