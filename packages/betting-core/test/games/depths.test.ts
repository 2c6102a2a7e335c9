// @module-tag long
// What each depth of moving odds is for: a few people see their bets move the odds, and a crowd is seldom refused.

import { describe, expect, test } from "vitest";
import { betId, gameId, minorUnits, userId } from "../../src/index.ts";
import { type Depth, movingPricing, reserveOfDepth } from "../../src/markets/moving-pricing.ts";
import { Desk } from "../contract/desk.ts";
import { budget } from "../support/budget.ts";
import { Random } from "../support/random.ts";

const GAME = gameId(1);

function opened(depth: Depth, answers: number, version?: number, strategy = "lmsr"): Desk {
  const desk = new Desk(version === undefined ? {} : { version });
  const outcomes = Array.from({ length: answers }, (_, at) => `Answer ${at + 1}`);
  const pricing = { ...movingPricing(reserveOfDepth(depth, answers)), strategy };
  desk.accept("createGame", { question: "Who?", category: "real", outcomes, pricing });
  return desk;
}

function betTen(desk: Desk) {
  return desk.accept("placeBet", desk.slip(GAME, 1, 1_000, { accept: "any" })).bet;
}

function cashOutOfTen(desk: Desk): number {
  const offer = desk.book.cashOutPrice(betId(betTen(desk).id), userId("alice"));
  return "price" in offer ? offer.price : 0;
}

describe("for a few people", () => {
  test("10.00 on one of two even answers moves both prices by at least 0.05", () => {
    const desk = opened("few", 2);
    const before = desk.game(GAME).outcomes[0]!.odds!;
    betTen(desk);
    const [own, other] = desk.game(GAME).outcomes.map(({ odds }) => odds!);
    expect(before - own!).toBeGreaterThanOrEqual(500);
    expect(other! - before).toBeGreaterThanOrEqual(500);
  });

  test("10.00 on one of twelve answers gets at least 0.85 of the odds on its button", () => {
    const desk = opened("few", 12);
    const shown = desk.game(GAME).outcomes[0]!.odds!;
    expect(betTen(desk).odds / shown).toBeGreaterThanOrEqual(0.85);
  });
});

describe.each(["lmsr", "cpmm"])("a cash-out under %s", (strategy) => {
  test.each([2, 3, 6, 12])("returns at least 9.00 of 10.00 at once, with %i answers", (answers) => {
    const price = cashOutOfTen(opened("few", answers, undefined, strategy));
    expect(price).toBeGreaterThanOrEqual(900);
    expect(price).toBeLessThanOrEqual(960);
  });

  test("pays the commission on every other answer in a book of version 6", () => {
    expect(cashOutOfTen(opened("few", 12, 6, strategy))).toBeLessThan(600);
  });

  test("takes the cut of the book's rules", () => {
    const [free, dear] = [0, 2_000].map((saleCutBp) => {
      const desk = opened("few", 3, undefined, strategy);
      desk.accept("setRules", { saleCutBp, reason: "A test" });
      return cashOutOfTen(desk);
    });
    expect(free).toBeLessThan(1_000);
    expect(dear).toBe(Math.floor(free! * 0.8));
  });

  test("has no price if the cut would take all of it", () => {
    const desk = opened("few", 2, undefined, strategy);
    const { id } = desk.accept("placeBet", desk.slip(GAME, 1, 2, { accept: "any" })).bet;
    expect(desk.book.cashOutPrice(betId(id), userId("alice"))).toMatchObject({ code: "no_cash_out" });
  });
});

// The median stake is 10.00, and a slip's odds are 100 to 600 ms old. Like the page, it takes 5 % less profit.
test.each([
  ["room", 2, 5, 0.03],
  ["room", 12, 5, 0.03],
  ["crowd", 2, 100, 0.1],
  ["crowd", 12, 100, 0.1],
] as const)(
  "a game for a %s with %i answers, at %i bets a second, refuses at most %f of them",
  (depth, answers, rate, most) => {
    const random = new Random(5);
    const desk = opened(depth, answers);
    const count = budget(3_000, 20_000, 1_000);
    let time = 0;
    const slips = Array.from({ length: count }, (_, number) => {
      const normal =
        Math.sqrt(-2 * Math.log(1 - random.fraction())) * Math.cos(2 * Math.PI * random.fraction());
      const stake = 100 * Math.max(1, Math.min(100, Math.round(10 * Math.exp(0.7 * normal))));
      time -= (1_000 / rate) * Math.log(1 - random.fraction());
      return { at: time, actor: `customer${number}`, position: random.below(answers), stake, odds: 0 };
    });
    const steps = slips.flatMap((slip) => [
      { at: slip.at - 100 - 500 * random.fraction(), slip, isBet: false },
      { at: slip.at, slip, isBet: true },
    ]);
    const answered: string[] = [];
    for (const { slip, isBet } of steps.toSorted((one, other) => one.at - other.at)) {
      const { actor, position, stake, odds } = slip;
      if (isBet) {
        const minOdds = 100 * Math.floor((10_000 + 0.95 * (odds - 10_000)) / 100);
        const order = { actor, gameId: GAME, outcome: `opt${position + 1}`, stake, odds, minOdds };
        answered.push(desk.answer("placeBet", { ...order, accept: "any" }));
      } else slip.odds = desk.book.oddsOfStake(GAME, minorUnits(stake))![position]!;
    }
    expect(answered.filter((answer) => answer !== "accepted" && answer !== "odds_changed")).toEqual([]);
    const share = answered.filter((answer) => answer === "odds_changed").length / count;
    expect(share).toBeLessThanOrEqual(most);
  },
);
