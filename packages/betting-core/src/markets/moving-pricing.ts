// The terms under which the odds follow the stakes, and how deep they must be for those who bet.
//
// A depth never changes after the opening. One that grew only from the commission would be safe, but too slow to help.

import { trusted } from "../kernel/base/units.ts";
import type { Pricing } from "../kernel/base/values.ts";

export const DEPTHS = ["few", "room", "crowd"] as const;

export type Depth = (typeof DEPTHS)[number];

/**
 * The reserve in whole units for two answers, and what each further answer adds. A stake moves the odds of a long shot most,
 * so more answers need more. For a few people, a stake of 10.00 visibly moves the odds. A room bets five times a second, and
 * a crowd a hundred times.
 */
const RESERVES: Readonly<Record<Depth, readonly [forTwo: number, forEachMore: number]>> = {
  few: [100, 65],
  room: [1_000, 850],
  crowd: [2_000, 1_500],
};

/** @param unit how many minor units make a whole one */
export function reserveOfDepth(depth: Depth, answers: number, unit = 100): number {
  const [forTwo, forEachMore] = RESERVES[depth];
  return (forTwo + forEachMore * Math.max(0, answers - 2)) * unit;
}

/** Unlike the ratio strategies, this one never allows a sure win. @param reserve the most that the house can lose */
export function movingPricing(reserve: number): Pick<Pricing, "strategy" | "virtualStake" | "margin"> {
  return { strategy: "lmsr", virtualStake: trusted(reserve), margin: trusted(reserve) };
}
