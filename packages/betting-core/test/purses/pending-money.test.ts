// @module-tag feature
// The rule `pendingMoney`: what a cash-out has paid leaves the book only when it can hardly be taken back.

import { describe, expect, test } from "vitest";
import { PENDING_HOLDS_MAX, PENDING_STAKES_MAX } from "../../src/features/purses/pending-holds.ts";
import { unixMillis } from "../../src/index.ts";
import { deskWith, market, match, prices, reason, RESULT } from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";
import { ALICE, DAY, HOUR, START } from "../fixtures.ts";
import { place } from "../multiples/multiples-desk.ts";
import { restored } from "../rules/edges.ts";
import { PENDING, Purse, WELCOME } from "./purse-desk.ts";

/** Alice has paid in 30.00, and has sold a bet of 10.00 on game 1 for 14.64. */
function afterCashOut(games?: number): Purse {
  const purse = new Purse(PENDING, undefined, games);
  purse.deposit(3_000);
  expect(purse.sell(purse.bet(1, 1_000), 1.22)).toBe(PRICE);
  return purse;
}
const PRICE = 1_464;
const moneyOf = ({ account }: Purse) => [account.withdrawable, account.pending?.amount ?? 0];

describe("a request in the inbox, after the day of a cash-out,", () => {
  const ofMatch = (...fixtureIds: number[]) => ({ fixtureIds, gameIds: [] });
  const ofMarket = (...gameIds: number[]) => ({ fixtureIds: [], gameIds });

  function asked(watched: ReturnType<typeof ofMatch | typeof ofMarket> | undefined, at = START + DAY - 1) {
    const purse = afterCashOut();
    purse.desk.now = at;
    const request = { fingerprint: "a", request: "void", ...(watched && { watched }) };
    const { id, askedIndex } = purse.desk.accept("askApproval", request);
    purse.desk.now = START + DAY;
    return { purse, entry: { id, askedIndex }, pending: () => purse.account.pending?.amount ?? 0 };
  }

  test.each([
    [ofMatch(2, 1), PRICE],
    [ofMarket(2, 1), PRICE],
    [ofMatch(2), 0],
    [ofMarket(2), 0],
    [undefined, 0],
  ])("that watches %j keeps %i pending", (watched, amount) => {
    expect(asked(watched).pending()).toBe(amount);
  });

  test("keeps nothing if it came after that day", () => {
    expect(asked(ofMatch(1), START + DAY).pending()).toBe(0);
  });

  test("keeps the price until it expires, to the millisecond", () => {
    const { purse, pending } = asked(ofMatch(1));
    const expiresAt = START + DAY - 1 + 15 * 60_000;
    expect([expiresAt - 1, expiresAt].map((at) => ((purse.desk.now = at), pending()))).toEqual([PRICE, 0]);
  });

  test("keeps the price while it is carried out, and not once it is refused", () => {
    const { purse, entry, pending } = asked(ofMatch(1));
    const after = (["approve", "refuse"] as const).map((step) => {
      purse.desk.accept("decideApproval", { step, ...entry });
      return pending();
    });
    expect(after).toEqual([PRICE, 0]);
  });
});

describe("the price of a cash-out", () => {
  test("is pending as a whole, and the account says why", async () => {
    const purse = afterCashOut();
    const parts = [{ reason: "result", amount: PRICE, until: START + DAY }];
    expect(purse.account).toMatchObject({ withdrawable: 2_000, pending: { amount: PRICE, parts } });
    expect((await restored(purse.desk)).account(ALICE, unixMillis(START))).toEqual(purse.account);
    expect([purse.withdraw(2_001), purse.withdraw(2_000)]).toEqual(["insufficient_balance", "accepted"]);
  });

  test("is pending below the stake too", () => {
    const purse = new Purse(PENDING);
    purse.deposit(1_000);
    const price = purse.sell(purse.bet(1, 1_000), 5);
    expect(moneyOf(purse)).toEqual([0, price]);
  });

  test("is free after 24 hours, to the millisecond", () => {
    const purse = afterCashOut();
    purse.desk.now = START + DAY - 1;
    expect(purse.free).toBe(2_000);
    purse.desk.now++;
    expect([purse.free, purse.account.pending]).toEqual([2_000 + PRICE, undefined]);
  });

  test("of a multiple is free once all its matches have results", () => {
    const purse = new Purse(PENDING);
    purse.deposit(1_000);
    const picks = [1, 2].map((game) => [game, 1] as const);
    const multipleId = place(purse.desk, 1_000, picks);
    const { balance } = purse.desk.accept("cashOutMultiple", {
      actor: "alice",
      multipleId,
      price: 1,
      accept: "any",
    });
    const after = [3, 2, 1].map((game) => (purse.settle(game), purse.free));
    expect(after).toEqual([0, 0, balance]);
  });

  test("can be taken back without a debt, and then holds nothing", () => {
    const purse = afterCashOut();
    purse.withdraw(2_000);
    purse.desk.accept("voidSale", { betId: 1, reason });
    purse.deposit(500);
    expect([purse.account.balance, ...moneyOf(purse)]).toEqual([500, 500, 0]);
  });

  test("stays pending when the rule is turned off, unlike that of the next cash-out", () => {
    const purse = afterCashOut();
    const bet = purse.bet(2, PRICE + 1_000);
    purse.desk.accept("setRules", { pendingMoney: false, reason });
    purse.void(bet);
    expect(moneyOf(purse)).toEqual([2_000, PRICE]);
    purse.settle(1);
    purse.sell(purse.bet(2, 1_000), 1.22);
    expect(purse.account.pending).toBeUndefined();
  });

  test("is not held a second time by the older rule", () => {
    const purse = new Purse({ ...PENDING, holdSaleGains: true });
    purse.deposit(3_000);
    purse.sell(purse.bet(1, 1_000), 1.22);
    expect([...moneyOf(purse), purse.account.heldGains]).toEqual([2_000, PRICE, undefined]);
  });

  test("counts once if the gift has paid the stake", () => {
    const purse = new Purse({ pendingMoney: true });
    purse.deposit(5_000);
    const price = purse.sell(purse.bet(1, WELCOME), 1.22);
    expect(moneyOf(purse)).toEqual([5_000, price - WELCOME]);
  });

  test("needs version 5", () => {
    const { desk } = new Purse({}, 4);
    expect(desk.answer("setRules", { pendingMoney: true, reason })).toBe("book_version");
  });
});

describe("a stake", () => {
  test.each([
    ["opt1", 1_000, [2_000, PRICE - 1_000 + 1_900]],
    ["opt2", 1_000, [2_000, PRICE - 1_000]],
    ["opt1", 2 * PRICE, [2_000 - PRICE + 2_781, 2_782]],
    ["opt2", 2 * PRICE, [2_000 - PRICE, 0]],
  ])(
    "takes pending money first, whose share of a win is pending too (%s wins, %i)",
    (winner, stake, money) => {
      const purse = afterCashOut();
      purse.bet(2, stake);
      purse.settle(2, winner);
      expect(moneyOf(purse)).toEqual(money);
      purse.settle(1);
      expect(purse.free).toBe(purse.account.balance);
    },
  );

  test("passes that on through a multiple and a further bet", () => {
    const purse = afterCashOut();
    place(
      purse.desk,
      PRICE,
      [2, 3].map((game) => [game, 1] as const),
    );
    for (const game of [2, 3]) purse.settle(game);
    purse.bet(4, 5_000);
    purse.settle(4);
    expect(moneyOf(purse)).toEqual([2_000, purse.account.balance - 2_000]);
  });

  test("of the customer's own money wins money that is free", () => {
    const purse = new Purse(PENDING);
    purse.deposit(2_000);
    purse.bet(2, 1_000);
    purse.sell(purse.bet(1, 1_000), 1.22);
    purse.bet(3, PRICE);
    purse.settle(3, "opt2");
    purse.settle(2);
    expect(moneyOf(purse)).toEqual([1_900, 0]);
  });

  test.each([1, 2])(
    "that is sold again stays pending until both matches have results (%i first)",
    (first) => {
      const purse = afterCashOut();
      const price = purse.sell(purse.bet(2, PRICE), 1.22);
      expect(moneyOf(purse)).toEqual([2_000, price]);
      purse.settle(first);
      expect(moneyOf(purse)).toEqual([2_000, price]);
      purse.settle(3 - first);
      expect(moneyOf(purse)).toEqual([2_000 + price, 0]);
    },
  );

  test("beyond the bets that an account can follow frees none of the price", () => {
    const purse = afterCashOut();
    purse.withdraw(2_000);
    for (let count = 0; count < PENDING_STAKES_MAX; count++) purse.bet(2, 2);
    const rest = purse.bet(3, PRICE - 2 * PENDING_STAKES_MAX);
    purse.deposit(100);
    purse.void(rest);
    expect(moneyOf(purse)).toEqual([100, PRICE - 2 * PENDING_STAKES_MAX]);
  });

  test("beyond those bets frees no winnings either, until the cash-out has its result", () => {
    const purse = afterCashOut();
    for (let count = 0; count < PENDING_STAKES_MAX; count++) purse.bet(2, 2);
    purse.bet(3, 1_000);
    purse.settle(3);
    const pending = PRICE - 2 * PENDING_STAKES_MAX + 900;
    expect(moneyOf(purse)).toEqual([2_000, pending]);
    purse.settle(1);
    expect(purse.free).toBe(2_000 + pending);
  });

  test("makes room for itself among bets that have ended", () => {
    const purse = afterCashOut();
    for (let count = 0; count < PENDING_STAKES_MAX; count++) purse.bet(2, 10);
    purse.settle(2);
    purse.bet(3, 1_000);
    purse.settle(3);
    expect(moneyOf(purse)).toEqual([2_000, PRICE + 9 * PENDING_STAKES_MAX + 900]);
  });
});

describe("pending money that was staked and sold again", () => {
  const sellPart = ({ desk }: Purse, betId: number, stake: number): number =>
    desk.accept("cashOut", { actor: "alice", betId, stake, price: 1, accept: "any" }).price;

  test.each([
    ["opt1", 4_069],
    ["opt2", 0],
  ])("is followed into its next bet after the result of the second match (%s wins)", (winner, pending) => {
    const purse = afterCashOut();
    purse.bet(3, purse.sell(purse.bet(2, PRICE), 1.22));
    purse.settle(2);
    purse.settle(3, winner);
    // A stake that goes back is the customer's own again.
    purse.void(purse.bet(4, 2_000 + pending));
    expect(moneyOf(purse)).toEqual([2_000, pending]);
  });

  test("is followed only by its share of that bet", () => {
    const purse = afterCashOut();
    expect(purse.sell(purse.bet(2, 2 * PRICE), 1.22)).toBe(4_286);
    purse.bet(3, 1_000);
    purse.settle(2);
    purse.settle(3);
    const half = (4_286 + 900) / 2;
    expect(moneyOf(purse)).toEqual([2_000 - PRICE + half, half]);
  });

  test("is not freed by many small bets", () => {
    const purse = afterCashOut();
    const price = purse.sell(purse.bet(2, PRICE), 1.22);
    for (let count = 0; count < PENDING_STAKES_MAX; count++) purse.bet(3, 2);
    purse.settle(2);
    expect(moneyOf(purse)).toEqual([2_000, price - 2 * PENDING_STAKES_MAX]);
  });

  test("is not freed by many small cash-outs", () => {
    const purse = new Purse(PENDING);
    purse.deposit(1_000 + 100 * (PENDING_HOLDS_MAX - 1));
    const small = Array.from({ length: PENDING_HOLDS_MAX - 1 }, () => purse.bet(3, 100));
    const bet = purse.bet(2, purse.sell(purse.bet(1, 1_000), 1.22));
    sellPart(purse, bet, 10);
    for (const betId of small) {
      purse.desk.now += 1_000;
      sellPart(purse, betId, 100);
    }
    purse.settle(2);
    expect(purse.free).toBe(0);
  });
});

test("pending money stays pending in a bet whose odds are corrected", () => {
  const purse = afterCashOut();
  purse.desk.accept("voidBet", { betId: purse.bet(2, PRICE), odds: 15_000, reason });
  purse.settle(2);
  expect(moneyOf(purse)).toEqual([2_000, 1.5 * PRICE]);
});

test("a deposit is never pending, even after a correction has taken the price", () => {
  const purse = new Purse(PENDING);
  purse.deposit(2_000);
  purse.bet(2, 1_000);
  purse.sell(purse.bet(1, 1_000), 1.22);
  purse.settle(2);
  purse.withdraw(1_900);
  purse.desk.accept("resettleGame", { gameId: 2, winner: "opt2", reason });
  purse.deposit(1_000);
  expect(moneyOf(purse)).toEqual([PRICE - 1_900 + 1_000, 0]);
});

test("more cash-outs than an account can list are all pending, and each can be taken back", () => {
  const purse = new Purse(PENDING);
  purse.deposit(100_000);
  const bets = Array.from({ length: PENDING_HOLDS_MAX + 3 }, () => purse.bet(1, 1_000));
  for (const bet of bets) purse.sell(bet, 1.22);
  const own = 100_000 - 1_000 * bets.length;
  expect(moneyOf(purse)).toEqual([own, PRICE * bets.length]);
  purse.desk.accept("voidSale", { betId: 1, reason });
  expect(moneyOf(purse)).toEqual([own, PRICE * (bets.length - 1)]);
});

describe("a cash-out that waits in the inbox", () => {
  /** Alice sells her whole balance back, and so much later a goal is reported. Then the match ends. */
  function soldBeforeGoal(ms: number) {
    const desk = deskWith(match([RESULT], { inPlay: true, delayMs: 0 }), { rules: PENDING });
    desk.accept("deposit", { actor: "alice", amount: 1_000 });
    const betId = desk.place(1, 1, 1_000);
    desk.kickOff();
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.5, 4) });
    const { price } = desk.accept("cashOut", { actor: "alice", betId, price: 1, accept: "any" });
    desk.now += ms;
    desk.accept("setLive", firstHalf([0, 1]));
    desk.record({ state: "final", score: [0, 1] });
    return { desk, price, pending: () => desk.book.account(ALICE, unixMillis(desk.now))!.pending };
  }

  test("stays pending on a tie while it lies before a goal of the other leg", () => {
    const leg = (number: number) => ({ ref: `leg-${number}`, tie: { ref: "semi", leg: number } });
    const desk = deskWith(match([RESULT], { ...leg(1), inPlay: true }), { rules: PENDING });
    desk.accept(
      "putFixture",
      match([market("winner", [1.9, 1.9])], { ...leg(2), startsAt: START + 9 * DAY }),
    );
    desk.accept("deposit", { actor: "alice", amount: 1_000 });
    const betId = desk.place(2, 1, 1_000);
    const { price } = desk.accept("cashOut", { actor: "alice", betId, price: 1, accept: "any" });
    desk.now += 5_000;
    desk.accept("setLive", firstHalf([0, 1]));
    expect(desk.book.account(ALICE, unixMillis(START + DAY))!.pending?.amount).toBe(price);
  });

  test("among late bets is pending after the result, until staff let it stand", () => {
    const { desk, price, pending } = soldBeforeGoal(10_000);
    expect(pending()?.parts).toEqual([{ reason: "review", amount: price }]);
    desk.accept("passLateBets", { fixtureId: 1, until: desk.now + 1 });
    expect(pending()).toBeUndefined();
    expect(soldBeforeGoal(10_001).pending()).toBeUndefined();
  });

  test("in a request for its void is pending until that request ends", () => {
    const { desk, price, pending } = soldBeforeGoal(HOUR);
    const watched = { fixtureIds: [], gameIds: [1] };
    const { id } = desk.accept("askApproval", { fingerprint: "a", request: "void", watched, forADay: true });
    expect(pending()?.amount).toBe(price);
    desk.accept("decideApproval", { step: "withdraw", id });
    expect(pending()).toBeUndefined();
  });
});
