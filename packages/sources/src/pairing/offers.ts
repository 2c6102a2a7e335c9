// The fixtures that one row may mean, each with its proof or its doubt. `pair-rows.ts` chooses among all rows' offers.
import { isNamedAsUnknown, mayStandIn } from "../shape/unknown-sides.ts";
import { isOver } from "../sync/book.ts";
import type { Remark } from "../sync/preview.ts";
import { namesKnockOut } from "../text/knock-outs.ts";
import { DOUBTS } from "./doubts.ts";
import {
  DAY_MS,
  differingSides,
  distanceOf,
  type Evidence,
  hasSameDay,
  hasSameRound,
  hasSameSides,
  HOUR_MS,
  isOtherMeeting,
  isSwapped,
  type Proof,
  ROUND_MS,
} from "./evidence.ts";
import { type Known, madeRefOf, type Row } from "./row.ts";

export interface Offer {
  readonly row: Row;
  readonly known: Known;
  readonly proof?: Proof;
  readonly doubt?: Remark | undefined;
}

/** Two starts on one day that are further apart may be two matches. */
const MATCH_MS = 2 * HOUR_MS;
/** A source that has changed its ids lists the same weeks. A fixture further from them is in another part of its list. */
const BESIDE_LIST_MS = 7 * DAY_MS;

export class Offers {
  readonly #evidence: Evidence;
  readonly #now: number;
  /** The rows of each round and pair of sides. */
  readonly #meetings: ReadonlyMap<string, readonly Row[]>;
  /** The keys of the sides that the listing has as teams. */
  readonly #teams: ReadonlySet<string>;
  /** The time that the listing covers. */
  readonly #span: readonly [number, number];

  constructor(evidence: Evidence, rows: readonly Row[], now: number) {
    this.#evidence = evidence;
    this.#now = now;
    this.#meetings = Map.groupBy(rows, meetingOf);
    this.#teams = new Set(rows.flatMap(({ match, sides }) => (match.hasUnknownSide === true ? [] : sides)));
    const starts = rows.flatMap(({ match }) => match.start?.at ?? []).sort((one, other) => one - other);
    this.#span = [(starts[0] ?? 0) - BESIDE_LIST_MS, (starts.at(-1) ?? 0) + BESIDE_LIST_MS];
  }

  /** The fixtures of the row's sides that have its id, its day or its round. */
  proven(row: Row): Offer[] {
    const evidence = this.#evidence;
    return evidence.candidatesOf(row).flatMap((known): Offer | [] => {
      const hasId = evidence.hasId(row, known);
      const isDrawn = (side: number): boolean => hasId && this.#wasStandIn(row, known, side);
      const differing = differingSides(row, known).filter((side) => !isDrawn(side));
      // A race has no teams to follow, so its id and day carry one changed runner.
      const isRace =
        row.sides.length > 2 && hasId && row.isToCome && hasSameDay(row, known) && !isSwapped(row, known);
      if (differing.length > (isRace ? 1 : 0) || !evidence.isSameCompetition(row, known)) return [];
      return (hasId ? this.#byId(row, known) : this.#byTime(row, known)) ?? [];
    });
  }

  /** The fixtures that must have moved. @param left those that no row has, whose first two sides are the row's */
  moved(row: Row, left: readonly Known[]): Offer[] {
    const { isComplete } = this.#evidence;
    const { start, result, ref, faults = [] } = row.match;
    const same = left.filter(
      (known) => hasSameSides(row, known) && this.#evidence.isSameCompetition(row, known),
    );
    if (start === undefined) {
      const begun = same.filter(({ hasBegun }) => hasBegun);
      const isUndated = ref === undefined && !faults.some(({ about }) => about === "start");
      return isUndated && begun.length === 1 ? begun.map((known) => ({ row, known, proof: "move" })) : [];
    }
    // The sides may meet again, so a match that was played, or is long past, does not move a later one.
    const isFinal = result?.state === "final";
    const isOpen = result === undefined ? start.at > this.#now - ROUND_MS : isFinal && start.at > this.#now;
    return same.flatMap((known): Offer | [] => {
      const { fixture, hasBegun, starts } = known;
      const isListed = isComplete && starts.some((at) => at >= this.#span[0] && at <= this.#span[1]);
      if (isOtherMeeting(row, known) || (this.#hasOtherId(row, known) && !isListed)) return [];
      const isAwaited = !isOver(fixture) && fixture.live === undefined;
      const wasPlayedNear = isComplete && isFinal && isAwaited && distanceOf(row, known) <= ROUND_MS;
      if (wasPlayedNear || (isOpen && !hasBegun)) return { row, known, proof: "move" };
      // An old file still has the day for which the fixture was made. A whole list has no other row for it.
      const isItsOwn =
        fixture.ref === madeRefOf(row, this.#evidence.listing) ||
        (isListed && isAwaited && (ref === undefined || this.#evidence.isOfFeed(known)));
      // A person has moved it and called it off. That is no reason to offer the old row as a new match.
      if (fixture.state === "abandoned")
        return row.isToCome && !isComplete && isItsOwn ? { row, known, proof: "move" } : [];
      return row.isToCome && isItsOwn ? { row, known, proof: "move", doubt: DOUBTS.played(fixture) } : [];
    });
  }

  /**
   * The fixtures that a result means although the book does not know its name for the competition. Two sides do not
   * meet twice at once, but a cup match may have taken the place of a league match.
   */
  underOtherName(row: Row): Offer[] {
    const evidence = this.#evidence;
    const { result, start, competition } = row.match;
    if (result?.state !== "final" || row.isCompetitionKnown) return [];
    const same = evidence.candidatesOf(row).filter((known) => {
      const isThen =
        start === undefined ? evidence.hasId(row, known) : hasSameDay(row, known) && !isApartFrom(row, known);
      const isSameMatch = isThen && hasSameSides(row, known) && evidence.isSameKind(row, known);
      return isSameMatch && known.fixture.state !== "abandoned";
    });
    const [known] = same;
    if (known === undefined || same.length > 1 || evidence.listsCompetitionOf(known)) return [];
    const isSameForm = namesKnockOut(competition) === namesKnockOut(known.fixture.competition);
    return isSameForm ? [{ row, known, proof: start === undefined ? "id" : "day" }] : [];
  }

  /** Fixtures that the row is not, but may be meant for. */
  alike(row: Row): Offer[] {
    const evidence = this.#evidence;
    const { match } = row;
    return evidence.candidatesOf(row).flatMap((known): Offer | [] => {
      const { fixture } = known;
      const [hasId, isOnDay] = [evidence.hasId(row, known), hasSameDay(row, known)];
      if (fixture.state === "abandoned" || !evidence.isSameKind(row, known)) return [];
      if (!evidence.isSameCompetition(row, known)) {
        const isNear = isOnDay || (hasId && match.start === undefined);
        const isUnknown = !row.isCompetitionKnown && isNear && hasSameSides(row, known);
        return isUnknown ? { row, known, doubt: DOUBTS.unknownCompetition(match, fixture) } : [];
      }
      const isAwaited = evidence.isComplete && !known.isPlayed && (hasId || hasSameRound(row, known));
      const isNear = isOnDay || isAwaited;
      const isTyped = hasId && !evidence.isComplete && match.result !== undefined;
      const differing = differingSides(row, known).length;
      const isReversed = isSwapped(row, known) && row.sides.every((key) => known.sides.flat().includes(key));
      // A team can play twice on a day, but not at once.
      const isAtOnce = isOnDay && match.start?.isExact === true && distanceOf(row, known) < HOUR_MS;
      const isTypo =
        hasId || match.result !== undefined || isAwaited || (isAtOnce && row.competition !== undefined);
      const isAlike = isTyped || (isNear && (isReversed || (differing === 1 && isTypo)));
      return isAlike && differing > 0 ? { row, known, doubt: namesDoubt(row, known) } : [];
    });
  }

  /** A numbered name that has left the listing, while its match keeps its id and its start, stood for the new side. */
  #wasStandIn(row: Row, known: Known, side: number): boolean {
    const name = known.fixture.participants[side] ?? "?";
    if (known.fixture.teams === undefined && isNamedAsUnknown(name)) return true;
    const hasLeft = known.sides[side]?.some((key) => this.#teams.has(key)) === false;
    const isInItsPlace = this.#evidence.isComplete && distanceOf(row, known) === 0;
    return hasLeft && (isInItsPlace ? mayStandIn(name) : isNamedAsUnknown(name));
  }

  /** Sources use ids again, so an id does not carry a match that has begun to just any other day. */
  #byId(row: Row, known: Known): Offer | undefined {
    const offer = { row, known, proof: "id" } as const;
    if (row.sides.length === 0 || !known.hasBegun || hasSameDay(row, known)) return offer;
    if (isOtherMeeting(row, known)) return undefined;
    if (!known.isPlayed) return offer;
    const isNear = distanceOf(row, known) <= ROUND_MS || hasSameRound(row, known);
    if (!isNear && !this.#evidence.isComplete) return undefined;
    return row.isToCome ? { ...offer, doubt: DOUBTS.played(known.fixture) } : offer;
  }

  #byTime(row: Row, known: Known): Offer | undefined {
    const { isComplete } = this.#evidence;
    const { fixture, hasBegun, isPlayed } = known;
    const { start } = row.match;
    const isItsRound = hasSameRound(row, known) && this.#meetings.get(meetingOf(row))?.length === 1;
    const reopens = hasBegun && row.isToCome;
    if (row.sides.length === 0 || start === undefined) return undefined;
    if (!hasSameDay(row, known)) {
      if (!isItsRound || fixture.state === "abandoned") return undefined;
      const isUnsure = reopens && (isPlayed || !isComplete);
      return { row, known, proof: "round", doubt: isUnsure ? DOUBTS.played(fixture) : undefined };
    }
    const isApart = isApartFrom(row, known) && !(isComplete && isItsRound);
    const hasOtherId = this.#hasOtherId(row, known);
    if (isApart && hasOtherId && row.isToCome && isOver(fixture)) return undefined;
    const isUnsure = isApart && (isComplete ? hasOtherId && hasBegun : hasOtherId || reopens);
    return { row, known, proof: "day", doubt: isUnsure ? DOUBTS.secondMatch(fixture) : undefined };
  }

  #hasOtherId({ match: { ref } }: Row, known: Known): boolean {
    const { fixture } = known;
    // In a book that keeps no ids, a ref that was not made from names stands for one.
    const isRefAnId = fixture.sourceIds === undefined && !fixture.ref.includes("/");
    return ref !== undefined && (this.#evidence.idOf(known) !== undefined || isRefAnId);
  }
}

/** A row without sides, or without a competition, may have equal proofs for two fixtures. */
export function rivalsDoubt(row: Row, offers: readonly Offer[]): Remark | undefined {
  const byId = offers.filter(({ proof }) => proof === "id");
  const onDay = (byId.length > 0 ? byId : offers).filter(({ known }) => hasSameDay(row, known));
  const rivals = (onDay.length > 0 ? onDay : byId).map(({ known }) => known);
  const fixtures = rivals.map(({ fixture }) => fixture);
  if (row.sides.length === 0) return rivals.length > 1 ? DOUBTS.whichOfId(fixtures) : undefined;
  const competitions = new Set(rivals.map((known) => [...known.competitions].sort().join()));
  return row.competition === undefined && competitions.size > 1
    ? DOUBTS.whichCompetition(fixtures)
    : undefined;
}

export function namesDoubt(row: Row, known: Known): Remark | undefined {
  if (hasSameSides(row, known)) return undefined;
  return (isSwapped(row, known) ? DOUBTS.swapped : DOUBTS.otherNames)(row.match, known.fixture);
}

/** Whether both have a time of day, and these are too far apart for one match. */
function isApartFrom(row: Row, known: Known): boolean {
  const { start } = row.match;
  const hasTimes = start?.isExact === true && !known.starts.includes(start.midnight ?? -1);
  return hasTimes && distanceOf(row, known) > MATCH_MS;
}

function meetingOf({ competition, season, round, sides, groups }: Row): string {
  return JSON.stringify([competition, season, round, sides, groups]);
}
