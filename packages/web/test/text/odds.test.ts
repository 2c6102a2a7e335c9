import { assert, integer, property } from "fast-check";
import { describe, expect, test } from "vitest";
import { formatImplied, formatOdds, oddsToUnits, stepOdds } from "../../src/text/odds.ts";

describe("odds as text", () => {
  test("decimal odds have two to four decimals, unless they are long and whole", () => {
    expect(formatOdds(2.1, "decimal", "en")).toBe("2.10");
    expect(formatOdds(1.9525, "decimal", "en")).toBe("1.9525");
    expect(formatOdds(1.852, "decimal", "en")).toBe("1.852");
    expect([9, 13, 13.5, 1000].map((odds) => formatOdds(odds, "decimal", "en"))).toEqual([
      "9.00",
      "13",
      "13.50",
      "1000",
    ]);
    expect(formatOdds(1.9525, "decimal", "de")).toBe("1,9525");
  });

  test("fractional odds are the fractions that bookmakers quote", () => {
    expect(formatOdds(1.85, "fractional")).toBe("5/6");
    expect(formatOdds(1.83, "fractional")).toBe("5/6");
    expect(formatOdds(13.51, "fractional")).toBe("12/1");
    expect(formatOdds(3, "fractional")).toBe("2/1");
    expect(formatOdds(1.0001, "fractional")).toBe("1/10000");
  });

  test("American odds change sides at evens", () => {
    expect(formatOdds(2, "american")).toBe("+100");
    expect(formatOdds(2.5, "american")).toBe("+150");
    expect(formatOdds(1.85, "american")).toBe("−118");
  });

  test("show the probability that they imply", () => {
    expect(formatImplied(2)).toMatch(/^(50[.,]0\s?%|%\s?50,0)$/);
    expect(formatImplied(3)).toMatch(/^(33[.,]3\s?%|%\s?33,3)$/);
  });

  test("the interface's decimal number gives back the integer that the book holds", async () => {
    await assert(
      property(integer({ min: 10_001, max: 10_000_000 }), (units) => {
        expect(oddsToUnits(JSON.parse(JSON.stringify(units / 10_000)) as number)).toBe(units);
      }),
    );
  });

  test("a step goes to the next fraction, and stops at the ends of the ladder", () => {
    expect([stepOdds(1.83, 1), stepOdds(1.85, -1), stepOdds(1.83, -1)]).toEqual([1.91, 1.83, 1.8]);
    expect([stepOdds(1.01, -1), stepOdds(1000, 1)]).toEqual([1.01, 1000]);
  });

  test("a fraction never promises more than the decimal odds, to two places", async () => {
    await assert(
      property(integer({ min: 10_001, max: 10_000_000 }), (units) => {
        const [over = 0, under = 0] = formatOdds(units / 10_000, "fractional")
          .split("/")
          .map(Number);
        expect((over * 10_000) / under).toBeLessThan(units - 10_000 + 50);
      }),
    );
  });
});
