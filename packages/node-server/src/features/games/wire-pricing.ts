// Pricing, prices and lines of a request in the book's units.
import { minorUnits, type Odds, odds, type Pricing } from "@quorumbook/betting-core";
import { invalidField } from "../../contract/invalid-field.ts";
import { oddsFromWire, QUARTERS } from "../../contract/odds.ts";
import type { PricingRequest } from "./schemas.ts";

const LINE_MAX = 1_000;

/** The result has only what the request says, because the book adds its own defaults. */
export function wirePricing(request: PricingRequest, path: string): Partial<Pricing> {
  const { virtualStake, margin, marginMax, stakeMin, odds: prices, ...others } = request;
  return {
    ...others,
    ...(virtualStake !== undefined && { virtualStake: minorUnits(virtualStake) }),
    ...(margin !== undefined && { margin: minorUnits(margin) }),
    ...(marginMax !== undefined && { marginMax: minorUnits(marginMax) }),
    ...(stakeMin !== undefined && { stakeMin: minorUnits(stakeMin) }),
    ...(prices !== undefined && { odds: wirePrices(prices, `${path}/odds`) }),
  };
}

/** An outcome that is not offered has 0. */
export function wirePrices(prices: readonly (number | null)[], path: string): number[] {
  return prices.map((price, at) => (price === null ? 0 : wireOdds(price, `${path}/${at}`)));
}

/** @throws ProblemError `invalid_request` */
export function wireOdds(value: number, path: string): Odds {
  const units = oddsFromWire(value);
  if (units === undefined) {
    throw invalidField(path, "must be decimal odds above 1, to 1000, with at most four decimals");
  }
  return odds(units);
}

/** @throws ProblemError `invalid_request` */
export function wireLine(line: number, path: string): number {
  if (!Number.isInteger(line * QUARTERS) || Math.abs(line) > LINE_MAX) {
    throw invalidField(path, `must be a multiple of 0.25 between -${LINE_MAX} and ${LINE_MAX}`);
  }
  // Adding 0 turns -0 into 0.
  return line * QUARTERS + 0;
}
