// Which markets and sports a fixture can have.

import { expect, test } from "vitest";
import { implausibleOdds } from "../../src/kernel/pricing/implausible-odds.ts";
import { kindFault, normalKind } from "../../src/markets/market-kind.ts";
import { marketNamed } from "../../src/markets/market-types.ts";
import type { MarketType } from "../../src/kernel/games/market-kind.ts";

test("only an outright can have more than two participants", () => {
  expect(kindFault({ type: "outright" }, 3)).toBeUndefined();
  expect(kindFault({ type: "1x2" }, 3)?.path).toBe("type");
  expect(kindFault({ type: "winner" }, 3)?.path).toBe("type");
});

test("the refusal of a line gives the range, and the wrong value if there is one", () => {
  const rule = "The type total needs a line from 0.25 to 999.75 in steps of 0.25";
  expect(kindFault({ type: "total" }, 2)?.message).toBe(`${rule}.`);
  expect(kindFault({ type: "total", line: 4 * 1000 }, 2)?.message).toBe(`${rule}, not 1000.`);
});

test("a market is stored with its default line, and without empty fields", () => {
  expect(normalKind({ type: "correctScore" })).toStrictEqual({ type: "correctScore", line: 4 * 3 });
  expect(normalKind({ type: "1x2" })).toStrictEqual({ type: "1x2" });
});

test.each(["corners", "constructor"])(
  "the unknown type %s has no declaration and no default line",
  (type) => {
    expect(marketNamed(type)).toBeUndefined();
    expect(normalKind({ type: type as MarketType })).toStrictEqual({ type });
  },
);

test("it takes two prices to judge whether odds are plausible", () => {
  expect(implausibleOdds([30_000], 1)).toBeUndefined();
  expect(implausibleOdds([30_000, 30_000], 1)?.code).toBe("sure_win");
});
