// What a source knows of a competition beyond the book's matches: all its teams, and the matches that wait for theirs.
// The book has no place for that, so a club keeps it with its site's settings.
import type { Commands } from "@quorumbook/client";
import { asText } from "../feed/report.ts";
import type { Listing, Match } from "../match.ts";
import { NO_COMPETITION } from "../pairing/row.ts";
import { mayStandIn } from "../shape/unknown-sides.ts";
import { type Fixture, wireTime } from "./book.ts";

export interface Outline {
  readonly competition: string;
  /** Null if it comes from a file. */
  readonly feed: string | null;
  readonly teams: string[];
  /** The starts at which a match lacks its teams, each with the number of all matches that begin then. */
  readonly awaited: { readonly startsAt: string; readonly matches: number }[];
  readonly endsAt: string;
}

/** These are the limits of the route. */
const [OUTLINES_MAX, TEAMS_MAX, AWAITED_MAX] = [20, 256, 256];

/**
 * One outline for each competition that has matches to come, in the book's spelling.
 *
 * @param listing with its shape
 * @param fixtures those that the book has, by the place of their match
 */
export function outlinesOf(
  listing: Listing,
  fixtures: ReadonlyMap<string, Fixture | undefined>,
  feed: string | null,
  now: number,
): Outline[] {
  const dated = listing.matches
    .filter(({ start, participants }) => start !== undefined && participants.length <= 2)
    .sort((one, other) => startOf(one) - startOf(other));
  const titles = Map.groupBy(
    dated,
    ({ competition }) => competition ?? listing.competition ?? NO_COMPETITION,
  );
  return [...titles].flatMap(([title, all]) => {
    const last = all.at(-1) as Match;
    const matches = all.filter(({ season }) => season === last.season);
    const open = matches.filter((match) => match.hasUnknownSide === true && startOf(match) > now);
    // A person's sheet of a few matches says nothing about the rest.
    const isWhole = listing.origin === "published" || open.length > 0 || matches.some(({ group }) => group);
    if (!isWhole || startOf(last) <= now) return [];
    const spelt = new Map<string, string | undefined>();
    // The earliest fixture names it. A second service brings another name, and would leave the first outline behind.
    let competition: string | undefined;
    for (const { place, participants } of matches) {
      const fixture = fixtures.get(place);
      if (fixture === undefined) continue;
      competition ??= fixture.competition;
      for (const [side, name] of participants.entries())
        spelt.set(name, fixture.teams?.[side]?.name ?? fixture.participants[side]);
    }
    const teams = new Set(teamsIn(matches).map((name) => asText(spelt.get(name) ?? name)));
    const awaited = [...new Set(open.map(startOf))].slice(0, AWAITED_MAX).map((at) => ({
      startsAt: wireTime(at),
      matches: matches.filter((match) => startOf(match) === at).length,
    }));
    const endsAt = wireTime(startOf(last));
    return [
      {
        competition: asText(competition ?? title),
        feed,
        teams: [...teams].slice(0, TEAMS_MAX),
        awaited,
        endsAt,
      },
    ];
  });
}

/** A team with a bye is named only next to a side that is not known. */
export function teamsIn(matches: readonly Match[]): string[] {
  const named = matches.flatMap(({ participants, hasUnknownSide }) => {
    if (hasUnknownSide !== true) return participants;
    return participants.some(mayStandIn) ? participants.filter((name) => !mayStandIn(name)) : [];
  });
  return [...new Set(named)].filter(Boolean);
}

/** No import fails for this. @returns whether a repeat would be of no use */
export async function sendOutlines(commands: Commands, outlines: readonly Outline[]): Promise<boolean> {
  for (const body of outlines.slice(0, OUTLINES_MAX)) {
    const answer = await commands.call("PUT /api/auth/competitions/outline", { body });
    if (!answer.ok) return [400, 403, 404].includes(answer.problem.status);
  }
  return true;
}

function startOf({ start }: Match): number {
  return start?.at ?? 0;
}
