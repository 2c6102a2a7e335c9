// Finds the rounds of a list that names none.

export interface Dated {
  /** Milliseconds since 1970. */
  readonly at: number;
  /** The keys of its teams. */
  readonly sides: readonly string[];
}

/** Matches that are a week apart belong to two rounds, whoever plays. */
export const ROUND_SPAN_MS = 7 * 86_400_000;
/** It keeps the work linear in a list whose teams never play twice. */
const MATCHES_MAX = 256;

/**
 * Cuts the matches, in the order of their starts, into rounds in which no team plays twice.
 *
 * Cutting only where a team repeats would let a match that was moved to a Wednesday take half of the next weekend along.
 * So it takes the cuts that give the fullest rounds: those with the largest sum of squared sizes.
 */
export function splitIntoRounds<Match extends Dated>(matches: readonly Match[]): Match[][] {
  const sorted = matches.toSorted((one, other) => one.at - other.at);
  // For the first n matches: the best sum, and where their last round begins.
  const best = [{ sum: 0, from: 0 }];
  for (const [last, { at: endsAt }] of sorted.entries()) {
    const playing = new Set<string>();
    let choice = { sum: 0, from: last };
    for (let from = last; from >= 0 && last - from < MATCHES_MAX; from--) {
      const { at, sides } = sorted[from] as Match;
      if (endsAt - at >= ROUND_SPAN_MS || sides.some((side) => playing.has(side))) break;
      for (const side of sides) playing.add(side);
      const sum = (best[from]?.sum ?? 0) + (last - from + 1) ** 2;
      if (sum > choice.sum) choice = { sum, from };
    }
    best.push(choice);
  }
  const rounds: Match[][] = [];
  for (let end = sorted.length; end > 0; end = best[end]?.from ?? 0)
    rounds.push(sorted.slice(best[end]?.from, end));
  return rounds.reverse();
}
