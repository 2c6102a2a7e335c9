// A random season, and what a careless source says of it on each day.
import type { Listing, Match } from "@quorumbook/sources";
import { Random } from "../../../packages/betting-core/test/support/random.ts";
import { BEGIN, DAY, HOUR } from "./book-on-a-clock.ts";

const CLUBS = ["Amberton", "Birchwood", "Cedarfield", "Dunemouth"];
/** Each club meets each other at home and away, and then the first round is played once more. */
const ROUNDS = ["01 23", "20 31", "03 12", "10 32", "02 13", "30 21", "01 23"];
export const LAST_DAY = 58;

export interface TrueMatch {
  /** Its first odds and its score both have this number, so a fixture shows whose they are. */
  readonly number: number;
  readonly competition: 0 | 1;
  readonly round: number;
  readonly clubs: readonly number[];
  readonly planned: number;
  readonly start: number;
  /** When the source learns the true start. That may be after the planned one, or only with the result. */
  readonly toldAt: number;
}

export class CarelessSeason {
  readonly ids: "none" | "stable" | "changing" | "reused";
  readonly hasRounds: boolean;
  readonly matches: readonly TrueMatch[];
  /** The second competition has the same names on the same days. */
  readonly titles: readonly [string, string];
  readonly #renames: readonly { readonly at: number; readonly name: string }[];
  readonly #retitledAt: number;
  readonly #random: Random;

  constructor(seed: number) {
    const random = new Random(seed);
    const someDay = (): number => BEGIN + random.below(LAST_DAY - 14) * DAY;
    this.#random = random;
    this.ids = (["none", "stable", "changing", "reused"] as const)[seed % 4]!;
    this.hasRounds = seed % 3 !== 0;
    this.titles = ["League", random.pick(["Women's League", "Shield"])];
    this.#retitledAt = random.pick([someDay(), Infinity]);
    this.#renames = CLUBS.map((club, at) => ({
      at: random.pick([someDay(), Infinity]),
      name: random.pick([`${club} Athletic`, `Real ${club}`, ["Quay", "Ridge", "Spire", "Tarn"][at]!]),
    }));
    const plans = ([0, 1] as const).flatMap((competition) =>
      ROUNDS.slice(0, competition === 0 ? 7 : 3).flatMap((pairs, round) =>
        pairs
          .split(" ")
          .map((pair) => ({ competition, round: round + 1, clubs: pair.split("").map(Number) })),
      ),
    );
    this.matches = plans.map((plan, number) => {
      const planned = BEGIN + (6 * plan.round + 1) * DAY + (3 + 3 * plan.competition) * HOUR;
      const start = planned + random.pick([0, 0, 0, -5 * HOUR, -2 * DAY, DAY, 3 * DAY, 9 * DAY]);
      const toldAt = random.pick([planned - 4 * DAY, planned - 4 * DAY, planned + DAY / 2, Infinity]);
      return { ...plan, number, planned, start, toldAt: Math.min(toldAt, start + 2 * HOUR) };
    });
  }

  nameOf(club: number, now: number): string {
    const { at, name } = this.#renames[club]!;
    return now >= at ? name : CLUBS[club]!;
  }

  /** The clubs whose new name has nothing of the old one, with both names. */
  rebranded(now: number): { club: number; old: string; name: string }[] {
    return CLUBS.map((old, club) => ({ club, old, name: this.nameOf(club, now) })).filter(
      ({ old, name }) => !name.includes(old),
    );
  }

  listing(competitions: readonly number[], now: number): Listing {
    const listed = this.matches.filter(({ competition }) => competitions.includes(competition));
    const matches = listed
      .map((match) => ({ row: this.#row(match, now), order: this.#random.fraction() }))
      .sort((one, other) => one.order - other.order)
      .map(({ row }) => row);
    return { format: "", origin: "published", source: "careless", matches, hasHalfTime: false, notes: [] };
  }

  #row({ number, competition, round, clubs, planned, start, toldAt }: TrueMatch, now: number): Match {
    const at = now >= toldAt ? start : planned;
    const week = Math.floor((now - BEGIN) / (7 * DAY));
    // With `reused`, the ids pass to other matches every week.
    const ids = { stable: number, changing: 100 * week + number, reused: (number + 2 * week) % 20 };
    const isRetitled = now >= this.#retitledAt && competition === 0;
    return {
      place: `match ${number}`,
      ref: this.ids === "none" ? undefined : String(ids[this.ids]),
      sport: "iceHockey",
      competition: isRetitled ? "First Division" : this.titles[competition],
      round: this.hasRounds ? (week % 2 === 0 ? `Matchday ${round}` : `${round}. Round`) : undefined,
      participants: clubs.map((club) => this.nameOf(club, now)),
      start: { at, day: new Date(at).toISOString().slice(0, 10), isExact: true, isWholeDay: false },
      markets: [{ type: "1x2", odds: [2 + number / 100, 3.4, 3.4] }],
      result: now >= start + 2 * HOUR ? { state: "final", score: [number + 1, 0] } : undefined,
    };
  }
}
