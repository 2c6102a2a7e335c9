// Grades, and what a bet gets under each.

import { mulDiv } from "../base/numbers/mul-div.ts";
import { OUTCOMES_MAX } from "../base/units.ts";

/** What a result makes of the bets on one outcome. A part such as `1/3` is the share of a dead heat, in lowest terms. */
export type Grade = "won" | "lost" | "void" | "halfWon" | "halfLost" | `${number}/${number}`;

const NAMED_GRADES: readonly Grade[] = ["won", "lost", "void", "halfWon", "halfLost"];

/** The grade of each of `tied` outcomes that share so many places. */
export function deadHeatGrade(places: number, tied: number): Grade {
  if (places <= 0) return "lost";
  if (tied <= places) return "won";
  const divisor = greatestCommonDivisor(places, tied);
  return `${places / divisor}/${tied / divisor}`;
}

/** Numerator and denominator of a part; undefined for the five named grades. */
export function partOf(grade: string): readonly [number, number] | undefined {
  const slash = grade.indexOf("/");
  return slash < 0 ? undefined : [Number(grade.slice(0, slash)), Number(grade.slice(slash + 1))];
}

/** The grade that a text names, a part in lowest terms; undefined if it names none. */
export function readGrade(text: string): Grade | undefined {
  const part = /^[1-9]\d?\/[1-9]\d?$/.test(text) ? partOf(text) : undefined;
  if (part === undefined) return NAMED_GRADES.find((grade) => grade === text);
  return part[0] < part[1] && part[1] <= OUTCOMES_MAX ? deadHeatGrade(...part) : undefined;
}

/** The agreed payout after `percent` were taken off the winnings. */
export function afterDeduction(stake: number, payout: number, percent: number): number {
  return percent === 0 ? payout : stake + mulDiv(payout - stake, 100 - percent, 100);
}

/**
 * What a bet gets, in minor units and rounded down. `deduction` is in percent.
 *
 * @param earlier the payouts with which a part of this one is rounded together
 */
export function paidFor(
  grade: Grade,
  stake: number,
  agreedPayout: number,
  deduction = 0,
  earlier = 0,
): number {
  if (grade === "lost") return 0;
  if (grade === "void") return stake;
  if (grade === "halfLost") return Math.floor(stake / 2);
  const payout = afterDeduction(stake, agreedPayout, deduction);
  if (grade === "halfWon") return Math.floor((stake + payout) / 2);
  const part = partOf(grade);
  if (part === undefined) return payout;
  return mulDiv(earlier + payout, part[0], part[1]) - mulDiv(earlier, part[0], part[1]);
}

/** The status of a bet with this grade. The ledger calls what a `won` bet gets a payout, and all else a refund. */
export function statusOfGrade(grade: Grade): "won" | "lost" | "void" {
  if (grade === "void") return "void";
  return grade === "lost" || grade === "halfLost" ? "lost" : "won";
}

function greatestCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestCommonDivisor(b, a % b);
}
