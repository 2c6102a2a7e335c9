// Odds between the wire and the book: decimals of at most four places outside, integers of 1/10 000 inside.

/** The book holds lines in quarters: -0.25 is -1. */
export const QUARTERS = 4;
const ODDS_SCALE = 10_000;
/** The exact formulas allow odds up to 1000, so that every product stays below 2^53. */
const ODDS_UNITS_MAX = 10_000_000;

/**
 * Turns decimal odds into whole units of 1/10 000. The result is undefined if the value has more than four
 * decimals, is not above 1, is above 1000, or is no finite number.
 *
 * JSON's `1.85` is the double nearest to 1.85. Its product with 10 000 is off by some ulps, so it is rounded;
 * the division of the rounded integer is correctly rounded again and gives the very same double exactly if the
 * text had no fifth decimal.
 */
export function oddsFromWire(value: unknown): number | undefined {
  if (typeof value !== "number" || !Number.isFinite(value)) return undefined;
  const units = Math.round(value * ODDS_SCALE);
  if (units <= ODDS_SCALE || units > ODDS_UNITS_MAX || units / ODDS_SCALE !== value) return undefined;
  return units;
}

/** Turns units of 1/10 000 into decimal odds. `JSON.stringify` prints at most four decimals of the result. */
export function oddsToWire(units: number): number {
  return units / ODDS_SCALE;
}

/** The book has 0 or null for an outcome that is not offered; the wire has null. */
export function priceToWire(units: number | null): number | null {
  return units === null || units === 0 ? null : oddsToWire(units);
}
