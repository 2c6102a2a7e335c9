// @module-tag feature
// Cases in which two rules meet, such as a delay and a limit, or the lines of a system and the gift.

import { describe, expect, test } from "vitest";
import {
  type Desk,
  deskWith,
  GIFT,
  KICK_OFF,
  match,
  NO_LIMITS,
  prices,
  reason,
  TOTAL,
} from "../contract/desk.ts";
import { firstHalf, inPlay, lead, MODEL } from "../contract/live-desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import {
  type Choice,
  fundedDesk,
  MARKETS,
  numberedMatch,
  orderOf,
  place,
} from "../multiples/multiples-desk.ts";
import { Purse, WELCOME } from "../purses/purse-desk.ts";
import { sell } from "../sales/sales-desk.ts";
import { alice, refused } from "./edges.ts";

const DELAY_MS = 3_000;
const RUNNING = { startsAt: START, inPlay: true, delayMs: DELAY_MS };
const THREE_DOUBLES = { folds: [2] };

const firstOutcomesOf = (...games: number[]): Choice[] => games.map((game) => [game, 1]);

function limitLoss(desk: Desk, day: number): void {
  desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, loss: { day } } });
}

describe("a sale that is undone", () => {
  test("leaves the results of the day on which it was made, and enters no other", () => {
    const desk = deskWith(match([TOTAL], { startsAt: START + 10 * DAY }));
    const first = Math.floor(START / DAY);
    const days = () => desk.book.results.ofUser(ALICE, first, first + 2, 1);
    const nothing = { result: 0, staked: 0, bets: 0 };
    const price = sell(desk, desk.place(1, 1, 1000));
    expect(days()).toEqual([{ result: price - 1000, staked: 1000, bets: 1 }, nothing]);
    desk.now += DAY;
    desk.accept("voidSale", { betId: 1, reason });
    expect(days()).toEqual([nothing, nothing]);
  });

  test("no longer makes room under the limit on losses", () => {
    const desk = deskWith(match([TOTAL]));
    limitLoss(desk, 1500);
    const price = sell(desk, desk.place(1, 1, 1000));
    const left = () => refused(desk, "placeBet", desk.slip(1, 1, 1500));
    expect(left()).toMatchObject({ limit: "loss", remaining: 500 + price });
    desk.accept("voidSale", { betId: 1, reason });
    expect(left()).toMatchObject({ limit: "loss", remaining: 500 });
  });
});

describe("a request that waits", () => {
  test.each([
    { gainMax: 426, status: "open", gain: -1000 },
    { gainMax: 427, status: "cashedOut", gain: 427 },
  ])("to sell keeps its bound of $gainMax for the price at the end", ({ gainMax, status, gain }) => {
    const desk = deskWith(match([TOTAL], { inPlay: true, delayMs: DELAY_MS }));
    const betId = desk.place(1, 1, 1000);
    desk.kickOff();
    const sale = { ...alice, betId, price: 1, accept: "any", gainMax };
    expect(desk.answer("requestCashOut", sale)).toBe("waiting");
    desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 4) });
    desk.tick(KICK_OFF + DELAY_MS);
    expect([desk.bet(betId).status, desk.gain()]).toEqual([status, gain]);
  });

  test("counts for the limit on losses", () => {
    const desk = deskWith(match([TOTAL], RUNNING));
    limitLoss(desk, 1500);
    expect(desk.answer("placeBet", desk.slip(1, 1, 1000))).toBe("waiting");
    expect(refused(desk, "placeBet", desk.slip(1, 1, 501))).toMatchObject({ limit: "loss", remaining: 500 });
    expect(desk.answer("placeBet", desk.slip(1, 1, 500))).toBe("waiting");
  });

  test("holds its stake from the gift, and leaves the deposit free", () => {
    const purse = new Purse({}, undefined, 0);
    const { desk } = purse;
    desk.accept("putFixture", match([TOTAL], RUNNING));
    purse.deposit(5000);
    expect(desk.answer("placeBet", desk.slip(1, 1, 4000))).toBe("waiting");
    expect([purse.withdraw(5001), purse.withdraw(5000)]).toEqual(["insufficient_balance", "accepted"]);
  });
});

describe("a system", () => {
  test("holds the cost of all its lines while it waits", () => {
    const desk = fundedDesk(2);
    desk.accept("putFixture", numberedMatch(3, MARKETS, RUNNING));
    const order = orderOf(desk, 1000, firstOutcomesOf(1, 4, 7), THREE_DOUBLES);
    expect(desk.answer("placeMultiple", order)).toBe("waiting");
    expect(refused(desk, "withdraw", { ...alice, amount: GIFT - 2999 })).toMatchObject({ held: 3000 });
    desk.accept("withdraw", { ...alice, amount: GIFT - 3000 });
  });

  test("gains in a sale only what it gets above the cost of all its lines", () => {
    const desk = fundedDesk();
    const multipleId = place(desk, 1000, firstOutcomesOf(1, 4, 7), THREE_DOUBLES);
    desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 10, 10) });
    const { price } = desk.book.multiples.cashOutPrice(multipleId, ALICE, desk.now) as { price: number };
    const sale = { ...alice, multipleId, price, accept: "exact" };
    expect(refused(desk, "cashOutMultiple", { ...sale, gainMax: price - 3001 })).toEqual({
      code: "no_cash_out",
    });
    desk.accept("cashOutMultiple", { ...sale, gainMax: price - 3000 });
  });

  test("takes the rest of the gift for all its lines, and then the customer's own money", () => {
    const purse = new Purse();
    purse.deposit(10_000);
    const single = purse.bet(4, WELCOME - 4000);
    place(purse.desk, 2000, firstOutcomesOf(1, 2, 3), THREE_DOUBLES);
    expect(purse.free).toBe(8000);
    purse.void(single);
    expect(purse.free).toBe(8000);
  });
});

describe("the model", () => {
  test("pauses after a goal for the whole time, although more reports arrive", () => {
    const desk = inPlay([{ type: "1x2", pricing: {} }], { model: { ...MODEL, pauseMs: 20_000 } });
    for (const live of [firstHalf([0, 0]), firstHalf([1, 0])]) desk.accept("setLive", live);
    desk.now += 1000;
    desk.accept("setLive", firstHalf([1, 0], { minute: 11 }));
    expect([lead(desk, 18_999), lead(desk, 1)]).toEqual([0, 1]);
  });

  test("rounds its odds down to the tick of the market", () => {
    const oddsAt = (tick: number): number[] => {
      const desk = deskWith(match([{ type: "correctScore", pricing: { tick } }], { model: MODEL }));
      lead(desk);
      return desk.game(1).outcomes.map(({ odds }) => odds!);
    };
    const [fine, coarse] = [oddsAt(100), oddsAt(1000)];
    expect(fine.some((odds) => odds % 1000 > 500)).toBe(true);
    expect(coarse).toEqual(fine.map((odds) => odds - (odds % 1000)));
  });
});
