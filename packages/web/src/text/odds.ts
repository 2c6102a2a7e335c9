// Odds as text. The interface carries decimal odds with at most four decimals; here they are integers of
// ten-thousandths, and fractional and American odds are views of those, never read back.
import { ODDS_SCALE } from "@quorumbook/betting-core";

export const ODDS_FORMATS = ["decimal", "fractional", "american"] as const;
export type OddsFormat = (typeof ODDS_FORMATS)[number];

/** Decimal odds of the interface as ten-thousandths: 1.85 is 18_500. Rounding undoes the float's error exactly. */
export function oddsToUnits(odds: number): number {
  return Math.round(odds * ODDS_SCALE);
}

/**
 * @param odds decimal odds as the interface has them
 * @param locale of decimal odds; the reader's unless told
 */
export function formatOdds(odds: number, format: OddsFormat, locale?: string): string {
  const units = oddsToUnits(odds);
  // A pool can pay just the stake, and the other formats cannot say that.
  if (units === ODDS_SCALE) return decimalFor(locale).format(1);
  switch (format) {
    case "decimal":
      // Long odds on a ladder are mostly whole, and then need no decimals.
      return odds >= 10 && units % ODDS_SCALE === 0
        ? String(units / ODDS_SCALE)
        : decimalFor(locale).format(units / ODDS_SCALE);
    case "fractional":
      return fractional(units);
    case "american":
      return american(units);
    default:
      return format satisfies never;
  }
}

/** Implied probability of the odds, in percent with one decimal: 2.00 is `50.0%`, as the locale writes it. */
export function formatImplied(odds: number): string {
  return formatPercent(1 / odds);
}

const percent = new Intl.NumberFormat(undefined, {
  style: "percent",
  minimumFractionDigits: 1,
  maximumFractionDigits: 1,
});

/** @param share 0.5 is `50.0%`, as the locale writes it */
export function formatPercent(share: number): string {
  return percent.format(share);
}

const decimals = new Map<string, Intl.NumberFormat>();

/** Two decimals at least, four at most: 2.10, 1.9525. */
function decimalFor(locale: string | undefined): Intl.NumberFormat {
  const known = decimals.get(locale ?? "");
  if (known) return known;
  const created = new Intl.NumberFormat(locale, {
    minimumFractionDigits: 2,
    maximumFractionDigits: 4,
    useGrouping: false,
  });
  decimals.set(locale ?? "", created);
  return created;
}

/** The fractions that bookmakers quote, shortest first. Each stands for its decimal odds to two places: 5/6 is 1.83. */
const LADDER =
  `1/100 1/50 1/33 1/25 1/20 1/16 1/14 1/12 1/10 1/9 1/8 1/7 1/6 2/11 1/5 2/9 1/4 2/7 3/10 1/3 4/11 2/5
4/9 1/2 8/15 4/7 8/13 4/6 8/11 4/5 5/6 10/11 20/21 1/1 21/20 11/10 6/5 5/4 13/10 11/8 7/5 6/4 8/5 13/8 17/10 7/4 9/5
15/8 2/1 21/10 11/5 9/4 12/5 5/2 13/5 11/4 14/5 3/1 16/5 10/3 7/2 18/5 4/1 9/2 5/1 11/2 6/1 13/2 7/1 15/2 8/1 9/1 10/1
11/1 12/1 14/1 16/1 18/1 20/1 22/1 25/1 28/1 33/1 40/1 50/1 66/1 80/1 100/1 150/1 200/1 250/1 500/1 999/1`
    .split(/\s/)
    .map((fraction) => {
      const [profit = 1, stake = 1] = fraction.split("/").map(Number);
      return { fraction, odds: Math.round(100 + (100 * profit) / stake) / 100 };
    });

/** The next longer (1) or shorter (-1) odds on the ladder; the same odds at its ends. */
export function stepOdds(odds: number, direction: 1 | -1): number {
  const next =
    direction > 0 ? LADDER.find((rung) => rung.odds > odds) : LADDER.findLast((rung) => rung.odds < odds);
  return next?.odds ?? odds;
}

/** Between two fractions of the ladder it is the shorter one, so that it promises no more than the bet pays. */
function fractional(units: number): string {
  const rung = LADDER.findLast(({ odds }) => oddsToUnits(odds) <= units);
  return rung?.fraction ?? `1/${Math.ceil(ODDS_SCALE / (units - ODDS_SCALE))}`;
}

/** Profit on 100 at evens and longer (+150), the stake that wins 100 below (−118); rounded to the unit. */
function american(units: number): string {
  const profit = units - ODDS_SCALE;
  if (profit >= ODDS_SCALE) return `+${Math.round((profit * 100) / ODDS_SCALE)}`;
  return `−${Math.round((100 * ODDS_SCALE) / profit)}`;
}
