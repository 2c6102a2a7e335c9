// Validation and formulas that the strategies share.

import { AMOUNT_MAX, BASIS_POINTS, ODDS_MAX, ODDS_SCALE } from "../base/units.ts";
import type { Pricing } from "../base/values.ts";
import type { Market, PricingFault } from "./strategy.ts";

/**
 * All stakes on a game, virtual ones included, stay below this bound. The largest product in the odds formulas is then
 * 9e11 · 1e4, which is below 2^53.
 */
export const POOL_MAX = 900_000_000_000;

/** The stake that the shown odds are for, if a stake moves its own price. */
export const SMALLEST_STAKE = 1;

export function faultOf(pricing: Pricing, outcomes: number, chanceMin = 0): PricingFault | undefined {
  const { virtualStake, commissionBp, prior } = pricing;
  if (!isIntegerIn(virtualStake, 1, AMOUNT_MAX) || virtualStake * outcomes > POOL_MAX) {
    return fault("virtualStake", `must be at least 1, and all outcomes together at most ${POOL_MAX}`);
  }
  if (!isIntegerIn(commissionBp, 0, BASIS_POINTS - 1)) return fault("commissionBp", "must be 0 to 9999");
  const shared = sharedFaultOf(pricing);
  if (shared !== undefined) return shared;
  if (prior !== undefined) {
    if (prior.length !== outcomes) return fault("prior", "must have one entry an outcome");
    if (!prior.every((chance) => isIntegerIn(chance, chanceMin, BASIS_POINTS))) {
      return fault("prior", `must hold basis points, each at least ${chanceMin}`);
    }
    if (prior.reduce((sum, chance) => sum + chance, 0) !== BASIS_POINTS) {
      return fault("prior", `must sum to ${BASIS_POINTS}`);
    }
  }
  return undefined;
}

/** What is wrong with the fields that every strategy has. */
export function sharedFaultOf({
  margin,
  marginMax = margin,
  tick,
  pushBp = 0,
  stakeMin,
}: Pricing): PricingFault | undefined {
  if (!isIntegerIn(margin, 0, AMOUNT_MAX)) return fault("margin", `must be 0 to ${AMOUNT_MAX}`);
  if (!isIntegerIn(marginMax, margin, AMOUNT_MAX))
    return fault("marginMax", `must be at least the margin, ${margin}, and at most ${AMOUNT_MAX}`);
  if (!isIntegerIn(tick, 1, ODDS_SCALE) || ODDS_SCALE % tick !== 0) {
    return fault("tick", `must divide ${ODDS_SCALE}`);
  }
  if (!isIntegerIn(pushBp, 0, BASIS_POINTS - 1)) return fault("pushBp", "must be 0 to 9999");
  return isIntegerIn(stakeMin ?? 0, 0, AMOUNT_MAX)
    ? undefined
    : fault("stakeMin", `must be 0 to ${AMOUNT_MAX}`);
}

/** The virtual stakes of all outcomes together, split by the prior. */
export function splitByPrior({ virtualStake, prior }: Pricing, outcomes: number): number[] {
  if (prior === undefined) return Array.from({ length: outcomes }, () => virtualStake);
  // The product is at most 9e11 · 1e4, so it is exact. An outcome without a chance gets 1, so no ratio divides by zero.
  return prior.map((chance) => Math.max(1, Math.floor((virtualStake * outcomes * chance) / BASIS_POINTS)));
}

/** The largest stake that keeps the game's sums within the formulas' bound. */
export function roomOf({ text, totalStaked }: Market): number {
  return Math.max(0, Math.min(AMOUNT_MAX, POOL_MAX - text.totalVirtual - totalStaked));
}

/** Odds of that profit per unit of stake (ten-thousandths), rounded down to the tick; 0 if that is not offered. */
export function oddsOnTick(profit: number, tick: number): number {
  const shown = Math.min(ODDS_MAX, ODDS_SCALE + Math.trunc(profit / tick) * tick);
  return shown < ODDS_SCALE + tick ? 0 : shown;
}

export function fault(field: keyof Pricing, message: string): PricingFault {
  return { path: `pricing.${field}`, message };
}

export function isIntegerIn(value: number, min: number, max: number): boolean {
  return Number.isSafeInteger(value) && value >= min && value <= max;
}
