import type { Bet } from "@quorumbook/client";
import { assert, integer, property } from "fast-check";
import { expect, test } from "vitest";
import { singleReturn } from "../../src/betting/potential-return.ts";
import { formatOdds, ODDS_FORMATS } from "../../src/text/odds.ts";

const potentialReturn = (stake: number, odds: number) =>
  singleReturn({ stake, odds } as Bet, undefined).amount;

test("the return shown is the one the book will agree to, to the minor unit", async () => {
  expect(potentialReturn(1250, 2.95)).toBe(3687);
  await assert(
    property(
      integer({ min: 1, max: 100_000_000_000 }),
      integer({ min: 10_001, max: 10_000_000 }),
      (stake, units) => {
        const exact = (BigInt(stake) * BigInt(units)) / 10_000n;
        expect(BigInt(potentialReturn(stake, units / 10_000))).toBe(exact);
      },
    ),
  );
});

test("the first bet in a pool returns its stake, even before the page has the pool's new sums", () => {
  const outcomes = [{ key: "opt1", label: "Yes", odds: 1.9, cap: 5_000, staked: 0 }];
  const game = { status: "open", pool: { commissionBp: 500, tick: 100 }, totalStaked: 0, outcomes } as const;
  const shown = singleReturn({ outcome: "opt1", stake: 1_000, odds: 1.9 } as Bet, game);
  expect(shown).toEqual({ amount: 1_000, odds: 1, isEstimate: true });
  for (const format of ODDS_FORMATS) expect(formatOdds(shown.odds, format, "en")).toBe("1.00");
});
