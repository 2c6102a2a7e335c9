// Elo ratings. In football a clear win counts for more, as it does in the World Football Elo Ratings.
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Score, Sport } from "../match.ts";

export interface Played {
  readonly at: number;
  /** Keys of the two sides. */
  readonly sides: readonly string[];
  readonly competition: string;
  /** What the home side got: 1, 0.5 or 0. */
  readonly share: number;
  readonly score: Score | undefined;
  readonly isNeutral: boolean;
}

/** A rating that counts a side's matches up to `at`. */
export interface Rating {
  readonly points: number;
  readonly at: number;
}

export interface Strength extends Rating {
  /** Those since the given rating, if there is one. */
  readonly results: number;
  readonly isGiven: boolean;
}

const NEWCOMER: Strength = { points: 1500, at: -Infinity, results: 0, isGiven: false };
/** A side's first results move it by `settled + extra`. Half of the extra is gone after `halfAfter` results. */
const K = { settled: 20, extra: 40, halfAfter: 10 };

/** The share of the points that a side can expect with such a lead in the ratings. */
export function expectedShare(lead: number): number {
  return 1 / (1 + 10 ** (-lead / 400));
}

/** The strengths of one sport's sides, at any time. */
export class Elo {
  readonly #sport: Sport;
  /** Oldest first. */
  readonly #courses = new Map<string, Strength[]>();

  /** @param results oldest first */
  constructor(sport: Sport, results: readonly Played[], given: ReadonlyMap<string, Rating>) {
    this.#sport = sport;
    for (const [side, rating] of given) this.#courses.set(side, [{ ...rating, results: 0, isGiven: true }]);
    for (const result of results) this.#count(result);
  }

  strengthOf(side: string, before = Infinity): Strength {
    return this.#courses.get(side)?.findLast(({ at, results }) => at < before || results === 0) ?? NEWCOMER;
  }

  /** The home side's lead in points, with the advantage of its ground. */
  leadOf([home = "", away = ""]: readonly string[], isNeutral: boolean, before?: number): number {
    const advantage = isNeutral ? 0 : SPORT[this.#sport].homeAdvantage;
    return this.strengthOf(home, before).points - this.strengthOf(away, before).points + advantage;
  }

  #count({ at, sides, share, score, isNeutral }: Played): void {
    const margin =
      score !== undefined && SPORT[this.#sport].markets === "goalModel" ? Math.abs(score[0] - score[1]) : 1;
    const surprise = weightOf(margin) * (share - expectedShare(this.leadOf(sides, isNeutral)));
    for (const [place, side] of sides.entries()) {
      const last = this.strengthOf(side);
      const { points, results, isGiven } = last;
      if (results === 0 && at <= last.at) continue;
      const k = K.settled + (isGiven ? 0 : (K.extra * K.halfAfter) / (K.halfAfter + results));
      const course = this.#courses.get(side) ?? [];
      course.push({ points: points + (place === 0 ? k : -k) * surprise, at, results: results + 1, isGiven });
      this.#courses.set(side, course);
    }
  }
}

/** A mistyped score counts for no more than a win by ten goals. */
function weightOf(margin: number): number {
  return margin < 2 ? 1 : margin === 2 ? 1.5 : (11 + Math.min(margin, 10)) / 8;
}
