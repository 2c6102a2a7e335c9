// @module-tag feature
import { expect, it } from "vitest";
import { ratioRows, takePairs, type Turn } from "../../bench/compare/pairs.ts";

it("two releases go first in turn, and each is compared with its partner of the same pair", async () => {
  let order = "";
  const side =
    (name: string, values: number[]): Turn =>
    async () => {
      order += name;
      return [["per_s", "bets/s", values.shift()!]];
    };
  const pairs = await takePairs(side("a", [999, 10, 60, 40]), side("b", [1, 5, 20, 40]), 1, 3);
  expect(order).toBe("abbaabba");
  expect(ratioRows("singles", pairs)).toEqual([
    { name: "singles.per_s", unit: "bets/s", value: 40, spread: 50, peer: 20, ratio: 2, ratios: [1, 3] },
  ]);
});
