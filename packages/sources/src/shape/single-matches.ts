// The knock-out matches that are a whole tie. That takes evidence, because a leg that is listed alone looks the same.
//
// The two teams must meet only once. To rule out a missing first leg, the list must show one of them playing an earlier
// opponent, or a group match. To rule out a second leg, one of these must hold:
// - The list continues to the final, or to a later round whose teams are not known yet.
// - The match is the final of a tournament on neutral ground that has no two-legged ties.
// - The list comes from a publisher, and the match is a final or part of a tournament on neutral ground.
// - The list comes from a publisher, the cup has no two-legged ties so far, and the match comes before the semi-finals.
import type { Listing, Match } from "../match.ts";
import { isFinal, roundKeyOf } from "./labels.ts";
import { type Meeting, pairOf, pairsOf, sidesOf } from "./meeting.ts";

/** One season of a competition, as far as its list goes. */
interface Plan {
  /** Those without a date too. */
  readonly matches: readonly Match[];
  readonly meetings: readonly Meeting[];
  readonly groupOf: ReadonlyMap<Meeting, string>;
  readonly knockOuts: ReadonlySet<Meeting>;
  readonly unknown: ReadonlySet<string>;
  readonly isInOnePlace: boolean;
  /** A publisher lists both legs once they are drawn. A person may add them week by week. */
  readonly isPublished: boolean;
}

const SEMI_FINALS = 2;

export function singleMatchesOf(plan: Plan): Set<Meeting> {
  const { matches, meetings, groupOf, knockOuts, unknown, isInOnePlace, isPublished } = plan;
  const last = [...knockOuts].at(-1);
  if (last === undefined) return new Set();
  const known = [...knockOuts].filter(({ sides }) => !sides.some((side) => unknown.has(side)));
  const legs = Map.groupBy(known, ({ pair }) => pair);
  const rounds = Map.groupBy(knockOuts, ({ match }) => roundOf(match));
  const undated = new Set(matches.filter(({ start }) => start === undefined).map(pairOf));
  const latest = new Map(meetings.map((one) => [one.pair, one]));
  const debuts = new Map(
    meetings.toReversed().flatMap((one) => one.sides.map((side) => [side, one] as const)),
  );
  const hasOnlySingles = pairsOf(known) === known.length;
  const isPlainCup = hasOnlySingles && meetings.length <= sidesOf(meetings).size;

  const meetsOnce = (one: Meeting): boolean =>
    legs.get(one.pair)?.length === 1 && latest.get(one.pair) === one && !undated.has(one.pair);
  // Two sides may have begun against each other in their group, and that match is no first leg.
  const hasNoLegBefore = ({ sides, pair }: Meeting): boolean =>
    sides.map((side) => debuts.get(side)!).some((debut) => debut.pair !== pair || groupOf.has(debut));
  const hasNoLegAfter = ({ match }: Meeting): boolean => {
    if (isFinal(match)) return isPublished || (isInOnePlace && hasOnlySingles);
    const endsOpen = roundOf(last.match) !== roundOf(match) && last.sides.every((side) => unknown.has(side));
    if (isFinal(last.match) || endsOpen) return true;
    // Many cups of single matches play their semi-finals over two legs.
    const isEarly = (rounds.get(roundOf(match))?.length ?? 0) > SEMI_FINALS;
    return isPublished && (isInOnePlace || (isPlainCup && isEarly));
  };
  const isSaid = ({ match }: Meeting): boolean => match.stageName === "knockOut" || match.isNeutral === true;
  return new Set(
    known.filter((one) => meetsOnce(one) && (isSaid(one) || (hasNoLegBefore(one) && hasNoLegAfter(one)))),
  );
}

function roundOf({ round, stageName, group }: Match): string {
  return roundKeyOf(round ?? stageName ?? group);
}

/** Whether nothing says if this match is a whole tie. Only football has two legs often enough to ask. */
export function mayBeLeg({ stage, sport = "football", hasUnknownSide }: Match): boolean {
  return stage === "cup" && sport === "football" && hasUnknownSide !== true;
}

/** The listing after a person has said that its ties are single matches. Legs that it shows stay legs. */
export function withSingleMatches(listing: Listing): Listing {
  const matches = listing.matches.map(
    (match): Match => (mayBeLeg(match) ? { ...match, stage: "knockOut" } : match),
  );
  return { ...listing, matches };
}
