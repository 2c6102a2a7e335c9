// Finds the knock-out matches that decide nothing alone, because their sides meet again in that round.
import { competitionKeyOf } from "@quorumbook/betting-core/internal";
import type { Listing, Match } from "../match.ts";
import { DAY_MS } from "../pairing/evidence.ts";
import { NO_COMPETITION } from "../pairing/row.ts";
import type { Fixture } from "../sync/book.ts";
import { madeRef } from "../text/names.ts";
import { namedLegOf, roundKeyOf } from "./labels.ts";
import { type Meeting, meetingsOf, sideKeyOf } from "./meeting.ts";

/** Meetings that are further apart belong to different ties. */
const TIE_MS = 60 * DAY_MS;
/** No series has more games, so a strange file costs no more than its length. */
const GAMES_MAX = 16;

/** @param fixtures those of the book, which may have a first leg that the listing has dropped */
export function withTies(listing: Listing, fixtures: readonly Fixture[]): Listing {
  if (listing.origin === "own") return listing;
  const titleOf = ({ competition = listing.competition ?? NO_COMPETITION }: Match): string => competition;
  const keyOf = (title: string, sides: readonly string[]): string =>
    [competitionKeyOf(title).key, ...sides].join("\n");
  const meetings = meetingsOf(
    listing.matches.filter(({ stage = "league", tie }) => stage !== "league" || tie !== undefined),
  );
  const tieKeyOf = ({ match, pair }: Meeting): string =>
    keyOf(titleOf(match), [pair, roundKeyOf(match.round)]);
  const listed = Map.groupBy(meetings, tieKeyOf);
  const booked = Map.groupBy(
    fixtures.filter(
      ({ stage = "league", tie, state }) =>
        tie !== undefined || (stage !== "league" && state !== "abandoned"),
    ),
    ({ competition, participants }) => keyOf(competition, participants.map(sideKeyOf)),
  );
  const placed = new Map<Match, Match>();
  for (const meeting of meetings) {
    const { match, sides, at } = meeting;
    const isOtherDay = (time: number): boolean =>
      Math.abs(time - at) > DAY_MS / 2 && Math.abs(time - at) < TIE_MS;
    const others = (listed.get(tieKeyOf(meeting)) ?? [])
      .slice(-GAMES_MAX)
      .filter((one) => isOtherDay(one.at) && isOtherLeg(one, meeting));
    const reverse = booked
      .get(keyOf(titleOf(match), sides.toReversed()))
      ?.findLast(
        ({ startsAt, round, tie }) =>
          isOtherDay(Date.parse(startsAt)) &&
          (tie !== undefined || roundKeyOf(round) === roundKeyOf(match.round)),
      );
    const isAlone =
      (others[0] ?? reverse ?? match.tie ?? namedLegOf(match)) === undefined && match.stageName !== "series";
    if (isAlone) continue;
    const isFootball = (match.sport ?? "football") === "football";
    const foundTie = isFootball ? tieOf(meeting, others, reverse, titleOf(match)) : undefined;
    const mistakenLeg = reverse && isOfferedAsTie(reverse) ? reverse.ref : undefined;
    placed.set(match, { ...match, stage: "series", foundTie, lead: leadAfter(reverse), mistakenLeg });
  }
  return { ...listing, matches: listing.matches.map((match) => placed.get(match) ?? match) };
}

export function isOfferedAsTie({ stage, tie, model }: Fixture): boolean {
  return stage === "knockOut" && tie === undefined && model !== undefined;
}

/** A match that is off at the same ground is this one, at its old date. */
function isOtherLeg({ match: { result }, sides }: Meeting, meeting: Meeting): boolean {
  return (result?.state ?? "final") === "final" || sides[0] !== meeting.sides[0];
}

/** Undefined unless the book has, or will have, both legs in one tie. */
function tieOf(
  meeting: Meeting,
  others: readonly Meeting[],
  reverse: Fixture | undefined,
  title: string,
): Match["foundTie"] {
  if (others.length > 1 || others[0]?.sides[0] === meeting.sides[0]) return undefined;
  if (reverse !== undefined) {
    const { tie } = reverse;
    return tie?.leg === undefined || tie.bestOf !== undefined
      ? undefined
      : { ref: tie.ref, leg: 3 - tie.leg };
  }
  const [other] = others;
  if (other === undefined ? namedLegOf(meeting.match) !== 1 : other.match.result !== undefined)
    return undefined;
  const first = other !== undefined && other.at < meeting.at ? other : meeting;
  return {
    ref: madeRef(title, first.match.participants, first.match.start?.day ?? ""),
    leg: first === meeting ? 1 : 2,
  };
}

function leadAfter(first: Fixture | undefined): number | undefined {
  if (first?.tie?.leg !== 1 || first.tie.bestOf !== undefined || first.facts?.state !== "final")
    return undefined;
  const [home, away] = first.facts.scoreAfterOvertime ?? first.facts.score ?? [];
  return home === undefined || away === undefined ? undefined : away - home;
}
