// @module-tag feature
// What the book offers for a multiple in rare cases, and what the repeat of a refused one says.

import { describe, expect, test } from "vitest";
import { Offer } from "../../src/features/multiples/offer.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import {
  type Desk,
  deskWith,
  type Fields,
  market,
  match,
  prices,
  race,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { MODEL } from "../contract/live-desk.ts";
import { START } from "../fixtures.ts";
import {
  type Choice,
  fundedDesk,
  legOf,
  MARKETS,
  numberedMatch,
  orderOf,
  place,
  preview,
} from "../multiples/multiples-desk.ts";
import { HOMES } from "../positions/positions-desk.ts";
import { alice } from "./edges.ts";

const TITLE = market("outright", [2, 3, 4]);
const firsts = (...games: number[]): Choice[] => games.map((game) => [game, 1]);
const builderOf = (desk: Desk, ...games: number[]) => ({ legs: [legOf(desk, ...firsts(...games))] });
const pricesOf = (desk: Desk, ...games: number[]) =>
  desk.book.multiples.priceBuilders(builderOf(desk, ...games) as never, desk.now);
const withFixture = (fixture: Fields<"putFixture">) => fundedDesk(0, deskWith(fixture));
const notCombinable = (words: string, leg = 0) => ({
  code: "not_combinable",
  message: expect.stringContaining(words),
  leg,
});

describe("a slip is refused", () => {
  test("if its third leg depends on its second", () => {
    const desk = fundedDesk();
    expect(preview(desk, orderOf(desk, 100, firsts(1, 4, 5)))).toEqual(notCombinable("same fixture", 2));
  });

  test("if a double chance stands for the place of a pick", () => {
    const desk = withFixture(match([RESULT, market("doubleChance", [1.25, 1.3, 1.8])]));
    desk.accept("putFixture", numberedMatch(2));
    const legs = [
      { ...legOf(desk, [1, 1]), place: { gameId: 2, odds: 12_500 } },
      { ...legOf(desk, [3, 1]), place: { gameId: 4, odds: 19_000 } },
    ];
    expect(preview(desk, { legs })).toEqual(notCombinable("must be in an outright"));
  });

  test("if its builder is of a football fixture with more than two sides", () => {
    const desk = withFixture({
      ...race(3, [TITLE, market("outright", [1.2, 1.4, 1.7], 2)]),
      sport: "football",
    });
    expect(preview(desk, builderOf(desk, 1, 2))).toEqual(notCombinable("need a football match"));
  });

  test("if its builder counts the goals of overtime", () => {
    const desk = withFixture(match([RESULT, TOTAL, { ...TOTAL, period: "withOvertime" }]));
    expect(preview(desk, builderOf(desk, 1, 3))).toEqual(notCombinable("in regular time"));
  });
});

test.each([
  ["only the title names its season", { season: "2027/28" }, {}, "not_combinable"],
  ["only the other names its season", {}, { season: "2027/28" }, "not_combinable"],
  ["no match has their two competitions", { competition: "Cup" }, { competition: "Shield" }, undefined],
])("two outrights make a double only if they cannot share a season: %s", (_name, ofTitle, ofOther, code) => {
  const desk = withFixture(match([RESULT]));
  for (const [name, participants, more] of [
    ["title", ["Arsenal", "A", "B"], ofTitle],
    ["other", ["C", "D", "E"], ofOther],
  ] as const)
    desk.accept("putFixture", match([TITLE], { ref: name, name, participants, ...more }));
  expect(preview(desk, orderOf(desk, 100, firsts(2, 3))).code).toBe(code);
});

describe("the price of a builder", () => {
  test("is missing if no plausible match has the odds of its markets", () => {
    const desk = withFixture(match([market("1x2", [2, 1000, 1.9]), market("total", [1000, 1.01], 0.5)]));
    expect(pricesOf(desk, 1, 2)).toMatchObject([{ odds: 0 }]);
    expect(preview(desk, builderOf(desk, 1, 2)).code).toBe("outcome_not_offered");
  });

  test("goes stale with the first market of the model that has no result", () => {
    const ofModel = [0.5, 1.5, 3.5].map((line) => ({ type: "total", line: line * 4, pricing: {} }));
    const desk = withFixture(match([RESULT, TOTAL, ...ofModel], { model: MODEL }));
    desk.accept("voidGame", { gameId: 3, reason });
    expect(pricesOf(desk, 1, 2)[0]!.versions.map(({ gameId }) => gameId)).toEqual([1, 2, 4]);
  });
});

test("a fund of 1 takes a stake of 4 on a double that then wins 1", () => {
  const desk = fundedDesk(2, undefined, 1);
  for (const gameId of [1, 4]) desk.accept("setPrices", { gameId, odds: prices(1.2, 6, 12) });
  expect(preview(desk, orderOf(desk, 4, HOMES))).toMatchObject({ cap: 4, potentialPayout: 5 });
});

test("a waiting multiple stays reserved in its first game, although another leg has the longest odds by its end", () => {
  const desk = fundedDesk(1);
  desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt: START, inPlay: true, delayMs: 5_000 }));
  expect(desk.answer("placeMultiple", orderOf(desk, 100, firsts(1, 5), { accept: "any" }))).toBe("waiting");
  desk.accept("setPrices", { gameId: 1, odds: prices(1.5, 4, 6) });
  desk.tick(START + 5_000);
  expect(desk.book.multiples.exposure().results).toMatchObject([{ gameId: 1, reserved: 285 }]);
});

describe("the repeat of a refusal", () => {
  test("of a sale names the price of now", () => {
    const desk = fundedDesk();
    const sale = { ...alice, multipleId: place(desk, 1_000, HOMES), price: 1, accept: "exact", key: "once" };
    const first = desk.refusal("cashOutMultiple", sale);
    expect(first).toEqual({ code: "price_changed", currentPrice: expect.any(Number) });
    expect(desk.refusal("cashOutMultiple", sale)).toEqual(first);
  });

  test("of a stake names no cap while the builder lacks a price", () => {
    const desk = fundedDesk(1);
    const { legs, cap } = preview(desk, builderOf(desk, 1, 2));
    const order = { ...alice, stake: cap + 1, accept: "any", legs, key: "once" };
    const builders = pricesOf(desk, 1, 2);
    expect(desk.refusal("placeMultiple", { ...order, builders })).toEqual({ code: "stake_above_cap", cap });
    expect(desk.refusal("placeMultiple", order)).toEqual({ code: "stake_above_cap", cap: 0 });
  });

  test("of odds keeps its code when the leg's game is not in memory", () => {
    const desk = fundedDesk(1);
    const offer = new Offer(stateOf.get(desk.book)!, orderOf(desk, 100, HOMES) as never, desk.now);
    expect(offer.again("invalid_odds", 1)).toEqual({ code: "invalid_odds", tick: 100, leg: 1 });
    expect(offer.again("odds_changed", 1)).toMatchObject({ code: "odds_changed", currentOdds: null });
  });
});
