// One price from the quotes of many bookmakers. Any one of them may be old, mistyped, or an exchange without offers.

export interface Quote {
  /** Decimal. */
  readonly odds: readonly number[];
  readonly line?: number | undefined;
  /** When the bookmaker was last seen to offer it. */
  readonly at?: number | undefined;
}

export type Consensus =
  | Pick<Quote, "odds" | "line">
  | { readonly code: "no_usable_quote" | "quotes_disagree"; readonly text: string };

const HOUR_MS = 3_600_000;
/** Team news moves prices within minutes, so a quote that is so much older than the newest has missed it. */
const LAG_MS_MAX = HOUR_MS;
const AGE_MS_MAX = 24 * HOUR_MS;
/** A bookmaker's chances sum to between these. A wider margin hides what it thinks. */
const SUMS = { least: 0.98, most: 1.25 };
/** A quote agrees if none of its chances is further from the median's. Any further is more than a usual margin. */
const SPREAD_MAX = 0.05;

/**
 * The median of the fresh and plausible quotes, at the line that most of them have. More than half must agree with it.
 *
 * @param now undefined for a saved answer, whose age is its owner's business
 * @returns undefined if there are no quotes
 */
export function consensusOf(quotes: readonly Quote[], now: number | undefined): Consensus | undefined {
  if (quotes.length === 0) return undefined;
  const plausible = quotes.filter(
    ({ odds }) => odds.every((price) => price > 1) && sumOf(odds) >= SUMS.least && sumOf(odds) <= SUMS.most,
  );
  const fresh = freshOf(plausible, now);
  const [chosen] = [...Map.groupBy(fresh, ({ line }) => line).values()].toSorted(
    (one, other) => other.length - one.length || tiltOf(one) - tiltOf(other) || lineOf(one) - lineOf(other),
  );
  if (chosen === undefined) {
    const cause = plausible.length === 0 ? "has a usual margin" : "is less than a day old";
    return { code: "no_usable_quote", text: `none of its quotes ${cause}` };
  }
  const odds = medianOddsOf(chosen);
  const agreeing = chosen.filter((quote) => distanceOf(quote.odds, odds) <= SPREAD_MAX);
  if (2 * agreeing.length > chosen.length) return { odds, line: chosen[0]?.line };
  const firsts = chosen.map((quote) => Math.round((quote.odds[0] ?? 0) * 100) / 100);
  const range = `${Math.min(...firsts)} to ${Math.max(...firsts)}`;
  return {
    code: "quotes_disagree",
    text: `its ${chosen.length} bookmakers disagree: the home side has ${range}`,
  };
}

function freshOf(quotes: readonly Quote[], now: number | undefined): Quote[] {
  // One wrong clock must not make all other quotes look old.
  const dated = quotes.filter(({ at = 0 }) => at <= (now ?? Infinity) + LAG_MS_MAX);
  const newest = dated.reduce((latest, { at = 0 }) => Math.max(latest, at), 0);
  const oldest = Math.max(newest - LAG_MS_MAX, (now ?? 0) - AGE_MS_MAX);
  return quotes.filter(({ at = Infinity }) => at >= oldest);
}

function medianOddsOf(quotes: readonly Quote[]): number[] {
  const medians = (quotes[0]?.odds ?? []).map((_, outcome) =>
    medianOf(quotes.map(({ odds }) => odds[outcome] ?? 0)),
  );
  // The medians come from different bookmakers, so together they may have less margin than any of them.
  const least = Math.max(
    1,
    quotes.reduce((sum, { odds }) => Math.min(sum, sumOf(odds)), Infinity),
  );
  const factor = sumOf(medians) / least;
  return factor < 1 - 1e-9 ? medians.map((price) => price * factor) : medians;
}

/** Between two prices it lies at the mean of their chances. */
function medianOf(prices: readonly number[]): number {
  const sorted = prices.toSorted((one, other) => one - other);
  const [low = 0, high = 0] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return low === high ? low : 2 / (1 / low + 1 / high);
}

function distanceOf(one: readonly number[], other: readonly number[]): number {
  const chanceIn = (odds: readonly number[], outcome: number) => 1 / (odds[outcome] ?? 0) / sumOf(odds);
  return Math.max(...one.map((_, outcome) => Math.abs(chanceIn(one, outcome) - chanceIn(other, outcome))));
}

/** The main line of a market has the most even prices. */
function tiltOf(quotes: readonly Quote[]): number {
  const [first = 0, second = 0] = medianOddsOf(quotes);
  return Math.abs(first - second);
}

function lineOf(quotes: readonly Quote[]): number {
  return quotes[0]?.line ?? 0;
}

function sumOf(odds: readonly number[]): number {
  return odds.reduce((sum, price) => sum + 1 / price, 0);
}
