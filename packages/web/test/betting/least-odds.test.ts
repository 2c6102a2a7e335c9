import type { Bet } from "@quorumbook/client";
import { expect, test } from "vitest";
import { afterSmallMove } from "../../src/betting/least-odds.ts";
import { leastStake, singleReturn } from "../../src/betting/potential-return.ts";

const picks = [{ gameId: 1, outcome: "opt1" }];
const agreed = {
  stake: 100,
  legs: [
    { picks, odds: 3 },
    { picks, odds: 5, place: { gameId: 2, odds: 2 } },
  ],
};
const moved = (first: number | null, place: number, code = "odds_changed") =>
  afterSmallMove(agreed, {
    code,
    detail: "",
    status: 409,
    facts: { legs: [{ odds: first }, { odds: 6, place: { odds: place } }] },
  });

test("a multiple is placed again only if each of its prices is within the leeway", () => {
  expect(moved(2.9, 1.95)?.legs).toEqual([
    { picks, odds: 2.9 },
    { picks, odds: 6, place: { gameId: 2, odds: 1.95 } },
  ]);
  for (const refused of [moved(2.89, 2), moved(3, 1.94), moved(null, 2), moved(3, 2, "betting_closed")])
    expect(refused).toBeUndefined();
});

test.each([1.01, 1.25, 1.3, 1.99, 2, 50])(
  "the least stake at %f is the first that wins something",
  (odds) => {
    const least = leastStake(odds);
    const returnOf = (stake: number) => singleReturn({ stake, odds } as Bet, undefined).amount;
    expect(returnOf(least)).toBeGreaterThan(least);
    expect(returnOf(least - 1)).toBe(least - 1);
  },
);
