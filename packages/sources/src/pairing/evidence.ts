// What speaks for a row and a fixture being one match. Nothing here decides.
import { competitionKeyOf, isGuessed, SINCE, SPORT, teamKeyOf } from "@quorumbook/betting-core/internal";
import type { Listing, Start } from "../match.ts";
import type { Fixture } from "../sync/book.ts";
import { type Known, NO_COMPETITION, type Row } from "./row.ts";

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
/** A league moves matches within their round, such as from Saturday to Friday or Monday. */
export const ROUND_MS = 4 * DAY_MS;
/** A season that nobody names is a guess, so it tells only matches apart that are further from each other. */
const SEASONS_APART_MS = 30 * DAY_MS;
/** A side has a few matches on a day or in a round. The bound keeps a strange file from costing more than its length. */
const BUCKET_MAX = 64;
const UNNAMED = competitionKeyOf(NO_COMPETITION).key;

/** Why a row is a fixture, the strongest first. `move` says that no other fixture of its sides is left. */
export type Proof = "id" | "day" | "round" | "move";

export class Evidence {
  readonly listing: Listing;
  /** A publisher lists a whole competition. So a fixture that no other row has is not just left out. */
  readonly isComplete: boolean;
  readonly #feed: string | undefined;
  readonly #named: ReadonlySet<string | undefined>;
  readonly #buckets = new Map<string, Known[]>();

  constructor(listing: Listing, rows: readonly Row[], all: readonly Known[], feed: string | undefined) {
    this.listing = listing;
    this.isComplete = listing.origin === "published";
    this.#feed = feed;
    this.#named = new Set(rows.map(({ competition }) => competition));
    for (const known of all) {
      const { fixture, sides, starts, round } = known;
      const whens = [...starts.map(dayOf), ...(round === undefined ? [] : [`${fixture.season} ${round}`])];
      const ids = [fixture.ref, ...(fixture.sourceIds ?? []).map(({ id }) => id)];
      const keys = sides
        .slice(0, 2)
        .flatMap((names) => names.flatMap((name) => whens.map((when) => `${when}\n${name}`)));
      const kickOffs = [...known.competitions].flatMap((one) => starts.map((at) => `${one}\t${at}`));
      for (const key of new Set([...ids, ...keys, ...kickOffs])) this.#add(key, known);
    }
  }

  /** The fixtures that have the row's id, or one of its sides near its day or in its round. */
  candidatesOf({ match: { ref, start }, sides, season, round }: Row): Known[] {
    const days = start === undefined ? [] : [-1, 0, 1].map((more) => dayOf(middleOf(start)) + more);
    const whens = [...days, ...(round === undefined ? [] : [`${season} ${round}`])];
    const keys = sides.slice(0, 2).flatMap((name) => whens.map((when) => `${when}\n${name}`));
    return [...new Set([ref ?? "", ...keys].flatMap((key) => this.#buckets.get(key) ?? []))];
  }

  /** The fixtures of the row's competition that have exactly its start, whatever their sides. */
  simultaneousWith({ competition, match: { start } }: Row): readonly Known[] {
    return this.#buckets.get(`${competition}\t${start?.at}`) ?? [];
  }

  /** People copy refs into their sheets. To a publisher, a ref is its id only if the book knows of no source. */
  hasId({ match: { ref } }: Row, known: Known): boolean {
    const { fixture } = known;
    const isRef = fixture.ref === ref && (!this.isComplete || fixture.sourceIds === undefined);
    return ref !== undefined && (isRef || this.idOf(known) === ref);
  }

  /** The id that the listing's source has given the fixture. */
  idOf({ fixture }: Known): string | undefined {
    return fixture.sourceIds?.find(({ name }) => name === this.listing.source)?.id;
  }

  isOfFeed({ fixture: { feed } }: Known): boolean {
    return feed !== undefined && feed.name === this.#feed;
  }

  /** A fixture of the feed whose competition no row names: the source or a person has renamed that. */
  isStray(known: Known): boolean {
    return this.isOfFeed(known) && !this.listsCompetitionOf(known);
  }

  listsCompetitionOf({ competitions }: Known): boolean {
    return [...competitions].some((key) => this.#named.has(key));
  }

  /** Whether the row can be of the fixture's sport and competition. Either may name none. */
  isSameCompetition(row: Row, known: Known): boolean {
    const { competition } = row;
    const isNamed = competition === undefined || known.competitions.has(competition);
    return (
      (isNamed || known.competitions.has(UNNAMED) || this.#isOnlyOne(known)) && this.isSameKind(row, known)
    );
  }

  /** Whether they agree in sport, and in who plays: men, women, or an age. */
  isSameKind(row: Row, known: Known): boolean {
    const { fixture, groups } = known;
    // A fixture that was given no sport counts as football, so its id may correct that.
    const isSport =
      (row.sport ?? fixture.sport) === (fixture.sport ?? row.sport) ||
      this.#isByRef(row, known) ||
      this.#isMisfiled(row, known);
    const isUnnamed = row.competition === undefined || this.#isOnlyOne(known);
    const isGroup = (group: string, side: number): boolean =>
      group === groups[side] ||
      (isUnnamed && group === "" && teamKeyOf(fixture.participants[side] ?? "").group === "");
    return isSport && row.groups.every(isGroup);
  }

  /**
   * Whether the fixture is the row's match, stored before its sport could be named or was asked for. Two schools may meet
   * in two sports on one day, so it takes the same start, or a publisher's id.
   */
  #isMisfiled(row: Row, known: Known): boolean {
    const { sport = "football", match } = row;
    const { fixture, starts } = known;
    // A book before version 5 stored these sports as football or as other.
    const isDefault = (): boolean =>
      SPORT[sport].since >= SINCE.changedSports ||
      fixture.gameIds.length === 0 ||
      isGuessed(fixture.model ?? {});
    if (sport === "football" || !(fixture.sport === "other" || (fixture.sport === "football" && isDefault())))
      return false;
    const isThen =
      match.start?.isExact === false && match.result
        ? hasSameDay(row, known)
        : starts.includes(match.start?.at ?? -1);
    return (
      this.isOfFeed(known) ||
      (hasSameSides(row, known) && (isThen || (this.isComplete && this.hasId(row, known))))
    );
  }

  #isOnlyOne(known: Known): boolean {
    return this.#named.size === 1 && this.isStray(known);
  }

  #isByRef({ match }: Row, { fixture }: Known): boolean {
    return match.ref === fixture.ref && fixture.sourceIds === undefined;
  }

  #add(key: string, known: Known): void {
    const bucket = this.#buckets.get(key) ?? [];
    this.#buckets.set(key, [...bucket.slice(1 - BUCKET_MAX), known]);
  }
}

/** The positions at which the row has another side than the fixture. All differ if their numbers do. */
export function differingSides({ sides }: Row, known: Known): number[] {
  const isAsLong = sides.length === known.sides.length;
  return sides.flatMap((key, side) => (isAsLong && known.sides[side]?.includes(key) ? [] : [side]));
}

export function hasSameSides(row: Row, known: Known): boolean {
  return differingSides(row, known).length === 0;
}

/** Whether a side of the row is one of the fixture's, but in another position. */
export function isSwapped(row: Row, known: Known): boolean {
  return differingSides(row, known).some((side) => known.sides.flat().includes(row.sides[side] as string));
}

/** Whether the fixture starts on the day of this start. Sides can meet on two days in a row, so it is strict. */
export function isSameDay(start: Start, fixture: Pick<Fixture, "startsAt">): boolean {
  return isOnDay(start, Date.parse(fixture.startsAt));
}

export function hasSameDay({ match: { start } }: Row, { starts }: Known): boolean {
  return start !== undefined && starts.some((at) => isOnDay(start, at));
}

export function hasSameRound({ season, round }: Row, known: Known): boolean {
  return round !== undefined && round === known.round && season === known.fixture.season;
}

/** Whether round or season say that this is another meeting of the sides. */
export function isOtherMeeting(row: Row, known: Known): boolean {
  const { round, season } = row;
  const isOtherRound = (round ?? known.round) !== (known.round ?? round);
  const isOtherSeason =
    season !== (known.fixture.season ?? season) && distanceOf(row, known) > SEASONS_APART_MS;
  return (isOtherRound || isOtherSeason) && !hasSameDay(row, known);
}

/** Milliseconds between the starts. It is 0 for a row without one. */
export function distanceOf({ match: { start } }: Row, { starts }: Known): number {
  return start === undefined ? 0 : Math.min(...starts.map((at) => Math.abs(middleOf(start) - at)));
}

function isOnDay(start: Start, at: number): boolean {
  return start.midnight === at || Math.abs(middleOf(start) - at) <= (start.isExact ? 12 : 20) * HOUR_MS;
}

function middleOf({ at, isWholeDay }: Start): number {
  return at + (isWholeDay ? 12 * HOUR_MS : 0);
}

function dayOf(at: number): number {
  return Math.floor(at / DAY_MS);
}
