// Computes what the lines of a multiple pay. Fractions are exact, and the payout is rounded once.

import { checkList } from "../../kernel/base/arguments.ts";
import { BASIS_POINTS, ODDS_SCALE } from "../../kernel/base/units.ts";
import { type Grade, partOf } from "../../kernel/settlement/grade.ts";

/** The numerator comes first. */
export type Fraction = readonly [bigint, bigint];

/** An outcome of a market, and what its game says about it. */
export interface GradedPick {
  readonly game: number;
  readonly position: number;
  /** The grade is undefined while the pick is open. */
  readonly grade: Grade | undefined;
  /** Late withdrawals took this percentage off the winnings. */
  readonly deduction: number;
  /** An admin has voided the leg, so the grade is `void` whatever the game says. */
  readonly isVoided?: true;
}

export function openPick(game: number, position: number): GradedPick {
  return { game, position, grade: undefined, deduction: 0 };
}

/** A leg has one pick, or the picks of a builder. */
export interface Leg {
  /** The agreed odds are in ten-thousandths. */
  readonly odds: number;
  readonly picks: readonly GradedPick[];
}

/** Customer and house have agreed on this stake and these legs. */
export interface StakedLegs {
  /** Each line has this stake. */
  readonly stake: number;
  /** A fold is the number of legs in a line. The folds ascend. */
  readonly folds: readonly number[];
  /** The first part has the legs. In an each-way bet, their places follow as a second part. */
  readonly parts: readonly (readonly Leg[])[];
}

/** The grades give a multiple this status and payout. The payout is 0 while it is open. */
export interface MultipleResult {
  readonly status: "open" | "won" | "lost" | "void";
  readonly payout: number;
}

const SCALE = BigInt(ODDS_SCALE);
const ZERO: Fraction = [0n, 1n];
export const ONE: Fraction = [1n, 1n];
const HALF: Fraction = [1n, 2n];
const OPEN: MultipleResult = { status: "open", payout: 0 };
const LOST: MultipleResult = { status: "lost", payout: 0 };

/**
 * Counts the lines that the folds make of so many legs. An each-way bet has twice as many.
 *
 * @example
 * linesOf(4, [2, 3, 4]); // 11: a Yankee
 */
export function linesOf(legs: number, folds: readonly number[]): number {
  checkList(folds, "folds", "a list, such as [2] for doubles");
  let lines = 0;
  for (const fold of folds) {
    let ways = 1;
    for (let chosen = 1; chosen <= fold; chosen++) ways = (ways * (legs + 1 - chosen)) / chosen;
    lines += ways;
  }
  return lines;
}

/**
 * Returns what a multiple pays if all legs win, in minor units. Beyond 2^53 it is approximate; no book takes such a
 * multiple.
 *
 * @param parts the legs' odds in ten-thousandths; in an each-way bet, those of the places follow as a second list
 * @example
 * potentialPayoutOf(100, [2], [[19_500, 41_000]]); // 799
 */
export function potentialPayoutOf(
  stake: number,
  folds: readonly number[],
  parts: readonly (readonly number[])[],
): number {
  checkList(parts?.[0], "parts[0]", "the odds of the legs: parts is a list such as [[20_000, 35_000]]");
  checkList(folds, "folds", "a list, such as [2] for doubles");
  const factors = parts.map((part) => part.map(oddsFactor));
  return paidOn(stake, returnOf(folds, factors));
}

export function standingOf({ stake, folds, parts }: StakedLegs): MultipleResult {
  let isAllVoid = true;
  let canPay = false;
  for (const part of parts) {
    let open = 0;
    let notLost = 0;
    for (const leg of part) {
      const grade = gradeOfLeg(leg);
      if (grade === undefined) open++;
      if (grade !== "lost") notLost++;
      if (grade !== "void") isAllVoid = false;
    }
    if (notLost < folds[0]!) continue;
    if (open > 0) return OPEN;
    canPay = true;
  }
  if (!canPay) return LOST;
  // A leg can be open only in a part that has no line left, so its factor does not matter.
  const factors = parts.map((part) => part.map((leg) => factorOf(leg) ?? ZERO));
  const payout = paidOn(stake, returnOf(folds, factors));
  return { status: isAllVoid ? "void" : payout > 0 ? "won" : "lost", payout };
}

/** A builder has a grade once all its picks have one. It is void if any pick is neither won nor lost. */
export function gradeOfLeg({ picks }: Leg): Grade | undefined {
  if (picks.length === 1) return picks[0]!.grade;
  if (picks.some(({ grade }) => grade === undefined)) return undefined;
  if (picks.some(({ grade }) => grade !== "won" && grade !== "lost")) return "void";
  return picks.every(({ grade }) => grade === "won") ? "won" : "lost";
}

/** Returns the factor by which the leg multiplies a stake, or undefined while the leg is open. */
export function factorOf(leg: Leg): Fraction | undefined {
  const grade = gradeOfLeg(leg);
  if (grade === undefined) return undefined;
  if (grade === "lost") return ZERO;
  if (grade === "void") return ONE;
  if (grade === "halfLost") return HALF;
  const { deduction } = leg.picks[0]!;
  const [odds, scale] =
    deduction === 0
      ? oddsFactor(leg.odds)
      : [BigInt(ODDS_SCALE * 100 + (leg.odds - ODDS_SCALE) * (100 - deduction)), SCALE * 100n];
  if (grade === "won") return [odds, scale];
  if (grade === "halfWon") return [scale + odds, 2n * scale];
  const [shares, tied] = partOf(grade)!;
  return [odds * BigInt(shares), scale * BigInt(tied)];
}

export function oddsFactor(odds: number): Fraction {
  return [BigInt(odds), SCALE];
}

/** Returns what a stake of 1 a line pays: the sum, over all lines of all parts, of the product of their factors. */
export function returnOf(folds: readonly number[], parts: readonly (readonly Fraction[])[]): Fraction {
  return parts
    .map((factors) => returnOfPart(folds, factors))
    .reduce(([one, ofOne], [other, ofOther]) => [one * ofOther + other * ofOne, ofOne * ofOther]);
}

export function paidOn(stake: number, [numerator, denominator]: Fraction): number {
  return Number((BigInt(stake) * numerator) / denominator);
}

/** Works like `paidOn` for a factor in ten-thousandths, which seldom needs big integers. */
export function paidAt(stake: number, factor: number): number {
  const product = stake * factor;
  return Number.isSafeInteger(product) ? Math.floor(product / ODDS_SCALE) : paidOn(stake, oddsFactor(factor));
}

/** The price of a sale in minor units, rounded down. @param worth what a stake of 1 is worth */
export function priceAfterCut(stake: number, [worth, whole]: Fraction, cutBp: number): number {
  return Number((BigInt(stake) * worth * BigInt(BASIS_POINTS - cutBp)) / (whole * BigInt(BASIS_POINTS)));
}

function productOf(factors: readonly Fraction[]): Fraction {
  let numerator = 1n;
  let denominator = 1n;
  for (const factor of factors) {
    if (factor === ONE) continue;
    numerator *= factor[0];
    denominator *= factor[1];
  }
  return [numerator, denominator];
}

/** This needs no list of the lines: `sums[k]` is the sum over all lines of k of the legs so far, over one denominator. */
function returnOfPart(folds: readonly number[], factors: readonly Fraction[]): Fraction {
  if (folds[0] === factors.length) return productOf(factors);
  const sums = [1n];
  let common = 1n;
  for (const [done, [numerator, denominator]] of factors.entries()) {
    // Shorter lines cannot reach the smallest fold with the legs that are left.
    const shortest = Math.max(0, folds[0]! - (factors.length - done - 1));
    for (let size = done + 1; size >= shortest; size--) {
      const withLeg = size === 0 ? 0n : sums[size - 1]! * numerator;
      sums[size] = size > done ? withLeg : sums[size]! * denominator + withLeg;
    }
    common *= denominator;
  }
  return [folds.reduce((sum, fold) => sum + sums[fold]!, 0n), common];
}
