// @module-tag feature
import { describe, expect, test } from "vitest";
import { betId } from "../../src/index.ts";
import {
  type Desk,
  deskWith,
  GIFT,
  KICK_OFF,
  type Market,
  market,
  match,
  prices,
  race,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { ALICE, paced } from "../fixtures.ts";
import { alice, bob, refused, told } from "./edges.ts";

const NO_SALE = { code: "no_cash_out" };
const sale = (bet: number, more = {}) => ({ ...alice, betId: bet, price: 1, accept: "any", ...more });
const priced = (base: Market, pricing: object): Market => ({
  ...base,
  pricing: { ...base.pricing, ...pricing },
});

function priceOf(desk: Desk, bet = 1): number | string {
  const quote = desk.book.cashOutPrice(betId(bet), ALICE);
  return "code" in quote ? quote.code : quote.price;
}

function priceAt(desk: Desk, ...odds: number[]): number | string {
  desk.accept("setPrices", { gameId: 1, odds: prices(...odds) });
  return priceOf(desk);
}

describe("in a book of version 3, the sale of a bet", () => {
  const version = 3;

  /** Alice has staked 1 000 on the first outcome of the first market. */
  function backed(markets: Market[], more = {}, config = {}): Desk {
    const desk = deskWith(match(markets, more), { version, ...config });
    desk.place(1, 1, 1_000);
    return desk;
  }

  test.each([["cashOut"], ["requestCashOut"]] as const)(
    "by %s pays its price once, and only to its owner",
    (type) => {
      const desk = backed([RESULT]);
      paced(desk.book, 1);
      desk.place(1, 2, 100, "bob");
      for (const [bet, user] of [
        [3, alice],
        [1, bob],
        [1, { actor: "carol" }],
      ] as const)
        expect(refused(desk, type, sale(bet, user))).toEqual({ code: "bet_not_found", betId: bet });
      const greedy = sale(1, { price: 929, accept: "better", key: "greedy" });
      expect(refused(desk, type, greedy)).toEqual({ code: "price_changed", currentPrice: 928 });
      expect(desk.accept(type, sale(1, { price: 928, accept: "exact" }))).toMatchObject({
        price: 928,
        balance: GIFT - 72,
      });
      expect(desk.refusal(type, greedy)).toEqual({ code: "price_changed", currentPrice: null });
      expect(refused(desk, type, sale(1))).toEqual({ code: "bet_closed", betStatus: "cashedOut" });
      expect(desk.book.results.table()).toMatchObject([{ result: -72, staked: 1_000, bets: 1 }]);
      desk.record({ state: "final", score: [1, 0] });
      expect(desk.gain()).toBe(-72);
    },
  );

  test("needs a hedge that the book would take, and that leaves at least a cent", () => {
    const desk = backed([market("total", [2, 1.9], 2.5)]);
    expect([priceAt(desk, 50, 1.01), priceAt(desk, 2, 0)]).toEqual([19, NO_SALE.code]);
    const result = backed([RESULT]);
    expect([priceAt(result, 50, 2, 2), priceAt(result, 50, 1.5, 1.5)]).toEqual([NO_SALE.code, NO_SALE.code]);
    const tight = backed([priced(TOTAL, { margin: 900 })]);
    tight.place(1, 2, 2_111, "bob");
    expect(priceOf(tight)).toBe(NO_SALE.code);
  });

  test("is not offered where several outcomes win", () => {
    const desk = deskWith(race(4, [market("outright", [1.2, 9, 9, 9], 2)]), { version });
    desk.place(1, 1, 1_000);
    expect(priceOf(desk)).toBe(NO_SALE.code);
  });

  test("loses the part of its gain that a push would take, rounded up, and nothing of a loss", () => {
    const desk = backed([priced(market("total", [1.9, 1.9], 2), { pushBp: 2_501 })]);
    expect([priceOf(desk), priceAt(desk, 1.2, 5)]).toEqual([900, 1_389]);
    desk.accept("cashOut", sale(1));
    expect(desk.book.exposure(1 as never)!.outcomes.map(({ staked }) => staked)).toEqual([1_000, 511]);
    desk.record({ state: "final", score: [1, 1] });
    expect(desk.gain()).toBe(389);
  });

  test("gains only what the game's limit could pay if all stakes went back, and the margin grows by that", () => {
    const gains = [1_039, 1_040].map((marginMax) => {
      const desk = deskWith(match([priced(TOTAL, { margin: 1, marginMax })]), { version });
      // Bob's stakes at poor odds leave the house a gain on both outcomes.
      desk.accept("setPrices", { gameId: 1, odds: prices(1.01, 1.01) });
      for (const outcome of [1, 2]) desk.place(1, outcome, 10_000, "bob");
      for (const bet of [3, 4]) {
        desk.accept("setPrices", { gameId: 1, odds: prices(1.9, 1.9) });
        desk.place(1, 1, 1_000);
        desk.accept("setPrices", { gameId: 1, odds: prices(1.2, 5) });
        desk.answer("cashOut", sale(bet));
      }
      return [desk.book.account(ALICE)!.openStake, desk.game(1).pricing.margin];
    });
    expect(gains[0]![0]).toBe(1_000);
    expect(gains[1]).toEqual([0, 1_040]);
  });

  test("in play waits, and its owner hears of the end", () => {
    const desk = backed([TOTAL], { inPlay: true, delayMs: 5_000 });
    desk.kickOff();
    expect(refused(desk, "cashOut", sale(1))).toEqual(NO_SALE);
    for (let count = 0; count < 2; count++)
      expect(told(desk, "requestCashOut", sale(1))).toEqual(["betWaiting"]);
    const refusals = desk.tick(KICK_OFF + 5_000).filter(({ type }) => type === "betRefused");
    expect(refusals).toMatchObject([{ betId: 1, rejection: { code: "bet_closed" } }]);
    expect(desk.gain()).toBe(-100);
  });
});

test("in a book of version 3, sellers may gain the bound and no more, over all games without a result", () => {
  const desk = deskWith(match([TOTAL, market("total", [1.9, 1.9], 3.5), market("bothScore", [1.9, 1.9])]), {
    version: 3,
  });
  for (const game of [1, 2, 3, 3]) desk.place(game, 1, 1_000);
  desk.accept("cashOut", sale(3, { gainMax: 0 }));
  for (const gameId of [1, 2]) desk.accept("setPrices", { gameId, odds: prices(1.2, 5) });
  expect(refused(desk, "cashOut", sale(1, { gainMax: 519 }))).toEqual(NO_SALE);
  desk.accept("cashOut", sale(1, { gainMax: 520 }));
  expect(refused(desk, "cashOut", sale(2, { gainMax: 1_039 }))).toEqual(NO_SALE);
  desk.accept("setPrices", { gameId: 3, odds: prices(1.9, 2.11) });
  desk.accept("cashOut", sale(4, { gainMax: 0 }));
  desk.accept("voidGame", { gameId: 1, reason: "Fog" });
  desk.accept("cashOut", sale(2, { gainMax: 520 }));
});
