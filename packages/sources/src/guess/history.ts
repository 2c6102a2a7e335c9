// What a source and a book know together of the strengths of sides. Prices from it are for play money: it knows no news.
import { competitionKeyOf, teamKeyOf } from "@quorumbook/betting-core/internal";
import type { Commands } from "@quorumbook/client";
import type { Listing, Match, Score, Sport } from "../match.ts";
import { DAY_MS } from "../pairing/evidence.ts";
import { ask, type Fixture } from "../sync/book.ts";
import { Elo, type Played, type Rating } from "./elo.ts";
import { playedIn, sideKeysOf, sportOfMatch, titleOf } from "./played.ts";

/** What is known before one match. */
export interface Guess {
  /** The home side's lead in Elo points. */
  readonly lead: number;
  /** The goals of a usual match in its competition, if that is one of football. */
  readonly goals: number;
  /** The earlier results of both sides together. */
  readonly results: number;
  readonly hasRating: boolean;
  /** The sides, 1 or 2, that have neither a result nor a rating. */
  readonly unknownSides: readonly number[];
}

/** What the book knows of one sport. */
interface Booked {
  readonly results: readonly Played[];
  readonly given: ReadonlyMap<string, Rating>;
  /** The team that the key of each name means. */
  readonly teams: ReadonlyMap<string, string>;
}

const SHARES = { won: 1, drawn: 0.5, lost: 0 };
/** A competition begins with so many matches that have these goals. Only its latest results count. */
const GOALS = { usual: 2.7, prior: 30, latest: 300 };

export class History {
  readonly #listing: Listing;
  readonly #booked: ReadonlyMap<Sport, Booked>;
  readonly #sports = new Map<Sport, { elo: Elo; scored: Map<string, Played[]> }>();

  constructor(listing: Listing, booked: ReadonlyMap<Sport, Booked> = new Map()) {
    this.#listing = listing;
    this.#booked = booked;
  }

  static async read(commands: Commands, listing: Listing): Promise<History> {
    const unpriced = listing.matches.filter(
      ({ markets = [], participants }) => markets.length === 0 && participants.length === 2,
    );
    const booked = new Map<Sport, Booked>();
    for (const sport of new Set(unpriced.map(sportOfMatch)))
      booked.set(sport, await readBooked(commands, sport));
    return new History(listing, booked);
  }

  /** It sees only the matches that began earlier. */
  guessOf(match: Match, at: number, known?: Fixture): Guess {
    const sport = sportOfMatch(match);
    const { elo, scored } = this.#rated(sport);
    const teams = this.#booked.get(sport)?.teams;
    // Two teams can have one name, and only the book knows which of them plays here.
    const sides = sideKeysOf(match, this.#listing).map((key, side) =>
      teams?.has(key)
        ? String(known?.teams?.[side]?.onlyIn === undefined ? teams.get(key) : known.teams[side].id)
        : key,
    );
    const strengths = sides.map((side) => elo.strengthOf(side, at));
    const all = scored.get(competitionKeyOf(titleOf(match, this.#listing)).key) ?? [];
    const end = all.findLastIndex((one) => one.at < at) + 1;
    const latest = all.slice(Math.max(0, end - GOALS.latest), end);
    const goals = latest.reduce(
      (sum, { score = [0, 0] }) => sum + score[0] + score[1],
      GOALS.usual * GOALS.prior,
    );
    return {
      lead: elo.leadOf(sides, match.isNeutral ?? known?.neutral ?? false, at),
      // Rounded, so that a result does not move the prices of all other sides.
      goals: Math.round((10 * goals) / (latest.length + GOALS.prior)) / 10,
      results: strengths.reduce((sum, { results }) => sum + results, 0),
      hasRating: strengths.some(({ isGiven }) => isGiven),
      unknownSides: strengths.flatMap(({ results, isGiven }, side) =>
        results > 0 || isGiven ? [] : side + 1,
      ),
    };
  }

  #rated(sport: Sport) {
    const known = this.#sports.get(sport);
    if (known !== undefined) return known;
    const { results = [], given = new Map<string, Rating>(), teams } = this.#booked.get(sport) ?? {};
    const listed = Array.from(playedIn(this.#listing, sport), (one) => ({
      ...one,
      sides: one.sides.map((key) => teams?.get(key) ?? key),
    }));
    const all = together(results, listed);
    const scored = Map.groupBy(
      all.filter(({ score }) => score !== undefined),
      ({ competition }) => competition,
    );
    const rated = { elo: new Elo(sport, all, given), scored };
    this.#sports.set(sport, rated);
    return rated;
  }
}

/** Oldest first. Where both know a match, the book's result counts, because a person may have corrected it. */
function together(booked: readonly Played[], listed: readonly Played[]): Played[] {
  const pairOf = ({ sides }: Played): string => sides.toSorted().join("\n");
  const unmatched = Map.groupBy(booked, pairOf);
  const others = listed.filter((one) => {
    const same = unmatched.get(pairOf(one)) ?? [];
    const place = same.findIndex(({ at }) => Math.abs(at - one.at) < 1.5 * DAY_MS);
    if (place >= 0) same.splice(place, 1);
    return place < 0;
  });
  return [...booked, ...others].sort((one, other) => one.at - other.at);
}

async function readBooked(commands: Commands, sport: Sport): Promise<Booked> {
  const { teams, results } = await ask(() => commands.call("GET /api/ratings", { query: { sport } }));
  return {
    results: results
      .toReversed()
      .map(({ startsAt, competition, teamIds, score, result, neutral = false }) => ({
        at: Date.parse(startsAt),
        sides: teamIds.map(String),
        competition: competitionKeyOf(competition).key,
        share: SHARES[result],
        score: score as Score | undefined,
        isNeutral: neutral,
      })),
    given: new Map(
      teams.flatMap(({ id, rating }) =>
        rating ? [[String(id), { ...rating, at: Date.parse(rating.at) }]] : [],
      ),
    ),
    teams: new Map(
      teams
        .toReversed()
        .flatMap(({ id, name, aliases = [], group = "" }) =>
          [name, ...aliases].map((one) => [`${group}/${teamKeyOf(one).key}`, String(id)] as const),
        ),
    ),
  };
}
