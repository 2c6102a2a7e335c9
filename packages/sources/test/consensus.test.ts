import * as fc from "fast-check";
import { expect, test } from "vitest";
import { consensusOf, type Quote } from "../src/consensus.ts";
import { readOddsApi } from "../src/formats/odds-api.ts";
import { modelOfOdds } from "../src/sync/modelled-markets.ts";

const [NOW, HOUR] = [Date.UTC(2027, 2, 1), 3_600_000];
const FAVOURITE = [1.35, 5.2, 8.4];
const EVEN = [2.7, 3.2, 2.7];
const EMPTY_EXCHANGE = [1.05, 1.02, 1.05];
const quote = (odds: number[], hoursOld = 0): Quote => ({ odds, at: NOW - hoursOld * HOUR });
const sumOf = (odds: readonly number[]) => odds.reduce((sum, price) => sum + 1 / price, 0);

test("each outcome gets the median of its prices", () => {
  const quotes = [[1.3, 5.2, 8.8], FAVOURITE, [1.38, 5, 8]].map((odds) => quote(odds));
  expect(consensusOf(quotes, NOW)).toEqual({ odds: FAVOURITE });
});

test.each([
  ["exchanges without offers", [quote(EMPTY_EXCHANGE), quote(EMPTY_EXCHANGE)]],
  ["quotes with a misplaced point", [quote([13.5, 5.2, 8.4]), quote([13.5, 5.2, 8.4])]],
  ["quotes that lag by more than an hour", [quote(EVEN, 1.01), quote(EVEN, 2)]],
  ["a minority", [quote(FAVOURITE), quote(EVEN)]],
  ["a clock that is days ahead", [quote(FAVOURITE), quote(EVEN, -72)]],
])("%s move no price", (_, others) => {
  expect(consensusOf([...others, quote(FAVOURITE)], NOW)).toEqual({ odds: FAVOURITE });
});

test("bookmakers that are split give no price, and neither do only old or only implausible quotes", () => {
  expect(consensusOf([quote(FAVOURITE), quote(EVEN, 1)], NOW)).toEqual({
    code: "quotes_disagree",
    text: "its 2 bookmakers disagree: the home side has 1.35 to 2.7",
  });
  expect(consensusOf([quote(EMPTY_EXCHANGE)], NOW)).toMatchObject({
    text: "none of its quotes has a usual margin",
  });
  expect(consensusOf([quote(EVEN, 24.01)], NOW)).toMatchObject({
    text: "none of its quotes is less than a day old",
  });
  expect(consensusOf([quote(EVEN, 24)], NOW)).toEqual({ odds: EVEN });
  expect(consensusOf([quote(EVEN, 1000)], undefined)).toEqual({ odds: EVEN });
});

test("prices of different lines are never mixed", () => {
  const total = (line: number, over: number, under: number) => ({ line, odds: [over, under] });
  const [low, high] = [total(2.5, 1.5, 2.5), total(3, 1.9, 1.9)];
  expect(consensusOf([high, low, low], NOW)).toEqual(low);
  expect(consensusOf([low, high], NOW)).toEqual(high);
});

test("the order of the quotes does not matter, and no consensus allows a sure win", async () => {
  const weight = fc.integer({ min: 20, max: 30 });
  const any = fc
    .tuple(fc.tuple(weight, weight, weight), fc.integer({ min: 98, max: 110 }))
    .map(([weights, sum]) => {
      const all = weights[0] + weights[1] + weights[2];
      return quote(weights.map((each) => (100 * all) / (each * sum)));
    });
  await fc.assert(
    fc.property(fc.array(any, { minLength: 1, maxLength: 7 }), (quotes) => {
      const consensus = consensusOf(quotes, NOW)!;
      expect(consensusOf(quotes.toReversed(), NOW)).toEqual(consensus);
      if ("odds" in consensus) expect(sumOf(consensus.odds)).toBeGreaterThan(1 - 1e-8);
    }),
  );
});

test("a match of The Odds API has no market while its winner is in dispute, and loses only the total if that is", () => {
  const bookmaker = (result: number[], over: number) => {
    const outcomes = (names: string[], odds: number[], point?: number) =>
      names.map((name, at) => ({ name, price: odds[at], point }));
    const markets = [
      { key: "h2h", outcomes: outcomes(["Quay", "Draw", "Ridge"], result) },
      { key: "totals", outcomes: outcomes(["Over", "Under"], [over, 1 / (1.05 - 1 / over)], 2.5) },
    ];
    return { key: `at ${over}`, markets };
  };
  const event = { id: "a", sport_key: "soccer_epl", commence_time: "2027-03-02T15:00:00Z" };
  const read = (...bookmakers: object[]) =>
    readOddsApi([{ ...event, home_team: "Quay", away_team: "Ridge", bookmakers }]).matches[0];
  expect(read(bookmaker(FAVOURITE, 1.9), bookmaker(EVEN, 1.9))).toMatchObject({
    markets: [],
    unpriced: { code: "quotes_disagree" },
  });
  expect(read(bookmaker(EVEN, 1.4), bookmaker(EVEN, 2.6))?.markets).toEqual([{ type: "1x2", odds: EVEN }]);
});

test("odds that a file may not quote become no model either", () => {
  const modelOf = (odds: number[]) =>
    modelOfOdds({ place: "", participants: [], markets: [{ type: "1x2", odds }] });
  expect(modelOf(EMPTY_EXCHANGE)).toBeUndefined();
  expect(modelOf(EVEN)).toEqual({ from: [{ type: "1x2", odds: EVEN }] });
});
