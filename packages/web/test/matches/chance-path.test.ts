import { expect, test } from "vitest";
import { chancePath } from "../../src/matches/chance-path.ts";

const history = (...prices: (number | null)[]) =>
  prices.map((odds, index) => ({ index, at: new Date(index * 1000).toISOString(), odds: [odds] }));

test("a chance holds until the next price, and has a gap where there was none", () => {
  expect(chancePath(history(2), 0)).toBe("M0.0 50.0H100");
  expect(chancePath(history(2, 4), 0)).toBe("M0.0 50.0H94.0V75.0H100");
  expect(chancePath(history(2, null, 4), 0)).toBe("M0.0 50.0H47.0M94.0 75.0H100");
});
