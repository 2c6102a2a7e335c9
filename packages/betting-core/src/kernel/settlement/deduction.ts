// What a late withdrawal takes off the winnings of earlier bets.

/** Neither one withdrawal nor the sum of several takes off more than this percent. */
export const DEDUCTION_MAX = 90;
const STEP = 5;

/** Rule 4 of horse racing: the longest odds, in 1/10 000, that take off 90, 85, … 5 percent. */
const RULE_4_LIMITS = [
  11_100, 11_800, 12_500, 13_000, 14_000, 15_300, 16_100, 18_000, 19_500, 22_000, 25_000, 27_500, 32_500,
  40_000, 50_000, 65_000, 100_000, 150_000,
];

/** The percent for a withdrawn outcome that was last shown at these odds. */
export function rule4Deduction(odds: number): number {
  return STEP * RULE_4_LIMITS.filter((limit) => odds <= limit).length;
}

export function isDeduction(percent: number): boolean {
  return percent >= 0 && percent <= DEDUCTION_MAX && percent % STEP === 0;
}
