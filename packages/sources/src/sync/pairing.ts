// Which fixture of the book is this match? An id decides. Without one, sides and date do.
import type { Listing, Match, Start } from "../match.ts";
import { nameKey } from "../text/names.ts";
import { type Fixture, hasBegun, isOver } from "./book.ts";

const HOUR_MS = 3_600_000;
/** A league moves matches within their round, such as from Saturday to Friday or Monday. */
export const ROUND_MS = 4 * 24 * HOUR_MS;

/** How the names of a match relate to those of a fixture. `oneDiffers` may be a new spelling, or another match. */
export type Likeness = "same" | "swapped" | "oneDiffers" | "other";

/** A fixture that a person has renamed is also known by the names of its feed. */
export function likenessOf({ participants }: Match, fixture: Fixture): Likeness {
  const ours = participants.map(nameKey);
  const found = namesOf(fixture).map((theirs) => likenessOfNames(ours, theirs));
  return (["same", "swapped", "oneDiffers"] as const).find((one) => found.includes(one)) ?? "other";
}

function namesOf({ participants, feed }: Fixture): string[][] {
  const all = feed?.byHand.includes("names") ? [participants, feed.participants] : [participants];
  return all.map((names) => names.map(nameKey));
}

function likenessOfNames(ours: readonly string[], theirs: readonly string[]): Likeness {
  if (ours.length !== theirs.length) return "other";
  const inPlace = ours.filter((name, at) => name === theirs[at]).length;
  if (inPlace === ours.length) return "same";
  if (ours.some((name, at) => name !== theirs[at] && theirs.includes(name))) return "swapped";
  return inPlace === ours.length - 1 ? "oneDiffers" : "other";
}

/** Whether the fixture starts on the day of this start. Sides can meet on two days in a row, so it is strict. */
export function isSameDay(start: Start, fixture: Fixture): boolean {
  if (start.midnight === Date.parse(fixture.startsAt)) return true;
  return distanceOf(start, fixture) <= (start.isExact ? 12 : 20) * HOUR_MS;
}

function distanceOf({ at, isWholeDay }: Start, fixture: Fixture): number {
  return Math.abs(at + (isWholeDay ? 12 * HOUR_MS : 0) - Date.parse(fixture.startsAt));
}

/** Gives each fixture to one match at most. Each step pairs only what earlier steps have left. */
export class Pairing {
  readonly #pairs = new Map<Match, Fixture>();
  readonly #taken = new Set<number>();
  readonly #byRef = new Map<string, Fixture>();
  readonly #byName = new Map<string, Fixture[]>();
  readonly #feed: string | undefined;

  /** @param feed the feed that asks. It finds its fixtures whatever start or competition a person has given them. */
  constructor(fixtures: readonly Fixture[], feed?: string) {
    this.#feed = feed;
    for (const fixture of fixtures) this.#byRef.set(fixture.ref, fixture);
    for (const fixture of this.#byRef.values()) {
      for (const name of new Set(namesOf(fixture).flat())) {
        const others = this.#byName.get(name) ?? [];
        others.push(fixture);
        this.#byName.set(name, others);
      }
    }
  }

  fixtureOf(match: Match): Fixture | undefined {
    return this.#pairs.get(match);
  }

  isTaken(fixture: Fixture): boolean {
    return this.#taken.has(fixture.id);
  }

  byRef(matches: readonly Match[]): this {
    for (const match of matches) {
      const fixture = this.#byRef.get(match.ref ?? "");
      if (fixture !== undefined) this.#pair(match, fixture);
    }
    return this;
  }

  /** A match without a date is the one fixture of its sides that has begun. */
  bySidesAndDay(matches: readonly Match[], ...likeness: readonly Likeness[]): this {
    return this.#nearestFirst(matches, (match, fixture) => {
      const isNear = match.start === undefined || isSameDay(match.start, fixture);
      return isNear && likeness.includes(likenessOf(match, fixture));
    });
  }

  /** A team cannot play two matches of one competition on a day, so the other side has got a new name. */
  renamed(matches: readonly Match[]): this {
    return this.#nearestFirst(matches, (match, fixture) => {
      if (match.start === undefined || match.competition === undefined) return false;
      const isAtOnce = distanceOf(match.start, fixture) < HOUR_MS && isSameCompetition(match, fixture);
      return isAtOnce && likenessOf(match, fixture) === "oneDiffers";
    });
  }

  /** A fixture of the same sides that has not begun has moved. So a moved match is not offered twice. */
  moved(matches: readonly Match[], now: number): this {
    return this.#nearestFirst(
      matches,
      (match, fixture) =>
        !hasBegun(fixture, now) && isSameCompetition(match, fixture) && likenessOf(match, fixture) === "same",
    );
  }

  /**
   * A publisher has a result for sides whose fixture is a few days away, and still has none. So the match was moved
   * and played before the book heard of it. Further away, it is another meeting of these sides.
   */
  playedOnAnotherDay({ matches, origin, competition: usual }: Listing): this {
    const played = matches.filter(({ ref, result }) => ref === undefined && result?.state === "final");
    return this.#nearestFirst(origin === "published" ? played : [], (match, fixture) => {
      const { start, competition = usual } = match;
      const isNear = start !== undefined && distanceOf(start, fixture) <= ROUND_MS;
      const isSame = likenessOf(match, fixture) === "same" && isSameCompetition({ competition }, fixture);
      return isNear && isSame && !isOver(fixture) && fixture.live === undefined;
    });
  }

  #nearestFirst(matches: readonly Match[], fits: (match: Match, fixture: Fixture) => boolean): this {
    const offers = matches
      .filter((match) => !this.#pairs.has(match))
      .flatMap((match) => {
        const named = new Set(match.participants.flatMap((name) => this.#byName.get(nameKey(name)) ?? []));
        const found = [...named].filter(
          (fixture) =>
            !this.isTaken(fixture) && this.#formsOf(fixture, match).some((form) => fits(match, form)),
        );
        const { start } = match;
        if (start !== undefined)
          return found.map((fixture) => {
            const distances = this.#formsOf(fixture, match).map((form) => distanceOf(start, form));
            return { match, fixture, ms: Math.min(...distances) };
          });
        const begun = found.filter((fixture) => hasBegun(fixture, Date.now()));
        return begun.length === 1 ? begun.map((fixture) => ({ match, fixture, ms: 0 })) : [];
      });
    for (const { match, fixture } of offers.toSorted((a, b) => a.ms - b.ms)) {
      if (!this.#pairs.has(match) && !this.isTaken(fixture)) this.#pair(match, fixture);
    }
    return this;
  }

  /** A fixture of the feed is in the source's competition, and counts at both the book's start and the source's. */
  #formsOf(fixture: Fixture, { competition = fixture.competition }: Match): Fixture[] {
    const { feed } = fixture;
    if (feed === undefined || feed.name !== this.#feed) return [fixture];
    return [fixture.startsAt, feed.startsAt].map((startsAt) => ({ ...fixture, competition, startsAt }));
  }

  #pair(match: Match, fixture: Fixture): void {
    this.#pairs.set(match, fixture);
    this.#taken.add(fixture.id);
  }
}

function isSameCompetition({ competition }: Pick<Match, "competition">, fixture: Fixture): boolean {
  return competition === undefined || nameKey(competition) === nameKey(fixture.competition);
}
