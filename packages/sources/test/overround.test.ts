// The rule `overroundBp`, on what a file or a feed asks the book to offer.
import type { Rules } from "@quorumbook/client";
import { expect, test } from "vitest";
import { readSourceFile } from "../src/index.ts";
import type { Pair } from "../src/pairing/pair-rows.ts";
import { History } from "../src/guess/history.ts";
import { modelledPrices } from "../src/sync/made-prices.ts";
import { bookSpelling } from "../src/pairing/book-spelling.ts";
import { type OfferContext, offerOf } from "../src/sync/offer.ts";
import { withOverround } from "../src/sync/quoted-markets.ts";

const PAIR = { ref: "a-b", renamedSides: new Map() } as unknown as Pair;
const FAIR = { payments: "none", overroundBp: 100 };

async function offer(odds: string, rules: object) {
  const text = `date,time,home,away,1,x,2\n2027-08-14,15:00,A,B,${odds}`;
  const listing = await readSourceFile(text, { zone: "UTC" });
  const all = { pricing: { tick: 100, margin: 5_000 }, ...rules } as Rules;
  const context: OfferContext = {
    listing,
    rules: all,
    now: 0,
    history: new History(listing),
    spellingOf: bookSpelling({ fixtures: [], competitions: [] }, listing),
  };
  const [match] = listing.matches;
  return { ...offerOf(match!, match!.start!, PAIR, context), context };
}

test("quoted odds get the rule's overround, but misread ones are still refused", async () => {
  const oddsOf = async (odds: string, rules: object) =>
    (await offer(odds, rules)).fixture?.markets?.[0]?.pricing?.odds;
  expect(await oddsOf("1.8,3.4,4.2", {})).toEqual([1.8, 3.4, 4.2]);
  const thin = (await oddsOf("1.8,3.4,4.2", FAIR)) as number[];
  expect(thin.reduce((sum, odds) => sum + 1 / odds, 0)).toBeCloseTo(1.012, 2);
  expect(await oddsOf("2.7,2.7,2.7", { overroundBp: 2_000 })).toEqual([2.5, 2.5, 2.5]);
  expect(await oddsOf("18,34,42", FAIR)).toBeUndefined();
});

test("a real-money book is not asked to offer a sure win, unless its overround ends that", async () => {
  const real = { payments: "cashier", refuseImplausibleOdds: true };
  const odds = "3.1,3.1,3.1";
  expect(await offer(odds, real)).toMatchObject({ fixture: undefined, remarks: [{ code: "sure_win" }] });
  for (const rules of [
    { ...real, overroundBp: 500 },
    { ...real, payments: "none" },
  ])
    expect((await offer(odds, rules)).fixture?.markets).toHaveLength(1);
});

test("a market with two winners keeps them, and one that lacks a price stays as it is", () => {
  expect(withOverround({ type: "doubleChance", odds: [1.3, 1.3, 1.3] }, 0)[0]).toBeCloseTo(1.5, 9);
  expect(withOverround({ type: "1x2", odds: [2, null, 3] }, 100)).toEqual([2, null, 3]);
  expect(withOverround({ type: "outright", line: 3, odds: [1.1, 1.1, 1.1] }, 100)).toEqual([1.1, 1.1, 1.1]);
});

test.each([
  [FAIR, { overroundBp: 100, inPlayOverroundBp: 100 }, { overroundBp: 100, inPlayOverroundBp: 100 }],
  [{ overroundBp: 300 }, { overroundBp: 1_500 }, { overroundBp: 300 }],
  [{ payments: "none" }, { overroundBp: 1_500 }, {}],
])("with the rules %o, a guess gets %o, and a model from odds %o", async (rules, guessed, fromOdds) => {
  const { fixture, context } = await offer(",,", rules);
  expect(fixture?.model).toEqual({ expectedGoals: expect.any(Array), guessed: true, ...guessed });
  const from = [{ type: "1x2", odds: [1.8, 3.4, 4.2] }];
  expect(modelledPrices(context.listing.matches[0]!, { from }, undefined, context).model).toEqual({
    from,
    ...fromOdds,
  });
});
