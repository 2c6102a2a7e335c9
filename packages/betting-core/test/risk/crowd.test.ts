// @module-tag long
// A defence is judged by both of its sides. `crowd/main.ts` prints the figures.

import { expect, test } from "vitest";
import { budget } from "../support/budget.ts";
import { gainedByOpponents, refusedToCrowd } from "./crowd/both-sides.ts";

/** Months differ by how full their biggest matches get. Of the seeds 1 to 3, the last gives the median month. */
const SEEDS = [3, 2, 1].slice(0, budget(1, 3, 1));

test("the recommended rules refuse an honest crowd little, and leave the opponents little", () => {
  const months = SEEDS.map((seed) => refusedToCrowd(seed));
  const percentOf = (name: Exclude<keyof (typeof months)[number], "listedAsLate">): number =>
    months.reduce((sum, month) => sum + month[name].percentRefused, 0) / months.length;
  expect.soft(percentOf("stakes")).toBeLessThan(3);
  expect.soft(percentOf("smallSlips")).toBeLessThan(0.5);
  expect.soft(percentOf("cashOuts")).toBeLessThan(0.5);
  expect.soft(percentOf("withdrawals")).toBe(0);
  expect.soft(percentOf("betsInPlay")).toBeLessThan(10);
  expect.soft(percentOf("cashOutsInPlay")).toBeLessThan(10);
  const reasons = months.flatMap((month) =>
    Object.keys({ ...month.betsInPlay.refused, ...month.cashOutsInPlay.refused }),
  );
  expect.soft(reasons.filter((code) => code !== "betting_closed" && code !== "stake_above_cap")).toEqual([]);
  expect.soft(months.reduce((sum, month) => sum + month.listedAsLate, 0)).toBeLessThanOrEqual(months.length);

  const gains = gainedByOpponents(1);
  expect.soft(gains.greedyAtOldPrices).toBeLessThan(1 / 10);
  expect.soft(gains.atFreshPrices).toBeLessThan(1 / 5);
  expect.soft(gains.greedyAtFreshPrices).toBeLessThan(1 / 4);
  expect.soft(gains.spectator).toBe(0);
  expect.soft(gains.penaltyUnreported).toBeGreaterThan(0);
  expect.soft(gains.penaltyReported).toBe(0);
  expect.soft(gains.ifNothingHappens).toBeLessThan(0);
});
