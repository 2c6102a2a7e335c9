// The rounds that an import proposes for new matches that name none.
import type { FixtureToImport } from "@quorumbook/client";
import { DAY_MS } from "../pairing/evidence.ts";
import type { Shelf } from "../pairing/pair-rows.ts";
import { type Dated, ROUND_SPAN_MS, splitIntoRounds } from "../shape/split-into-rounds.ts";
import { byCompetitionSeason, type Scheduled, sideKeys } from "./book-names.ts";

/** Longer numbers are years. */
const ROUND_NUMBER = /(?<!\d)\d{1,3}(?!\d)/g;
/** A match that is further from a round does not join it, because the members may be done with that round. */
const NEAR_MS = 3 * DAY_MS;

interface Entry extends Scheduled, Dated {
  readonly round?: string | undefined;
  /** Set if the match needs a round. */
  readonly wanting?: FixtureToImport | undefined;
}

interface Round {
  readonly name: string;
  readonly sides: Set<string>;
  /** Without the matches that were moved far from the others. */
  readonly starts: number[];
}

/**
 * Gives each match the round that it would have got with the book's matches in one list, as far as their rounds allow.
 * The others get new rounds, whose numbers continue after the last of their competition's season.
 *
 * @param added the fixtures that the book does not have yet. Only matches that are still to come get a round
 * @param awaited the matches of the list whose sides are not known yet
 */
export function proposedRounds(
  added: readonly FixtureToImport[],
  awaited: readonly Scheduled[],
  shelf: Shelf,
  now: number,
): Map<FixtureToImport, string> {
  const keyOf = sideKeys(shelf);
  const entryOf = (
    fixture: Pick<FixtureToImport, "competition" | "season" | "round" | "startsAt"> & {
      readonly participants: readonly string[];
    },
  ): Entry => ({
    competition: fixture.competition,
    season: fixture.season,
    round: fixture.round,
    at: Date.parse(fixture.startsAt),
    sides: fixture.participants.map(keyOf),
  });
  const entries = [
    // A match that was called off keeps its round's number in use, and its teams are free to play in that round.
    ...shelf.fixtures.map((one) => entryOf(one.state === "abandoned" ? { ...one, participants: [] } : one)),
    ...added.map((fixture) => {
      const entry = entryOf(fixture);
      const isWanting = entry.round === undefined && entry.sides.length === 2 && entry.at > now;
      return isWanting ? Object.assign(entry, { wanting: fixture }) : entry;
    }),
    ...awaited.map((match): Entry => Object.assign({ sides: [] }, match)),
  ];
  return new Map(
    byCompetitionSeason(entries, shelf)
      .filter((season) => season.some(({ wanting }) => wanting))
      .flatMap((season) => [...numbered(season)]),
  );
}

function numbered(season: readonly Entry[]): Map<FixtureToImport, string> {
  const names = new Map<FixtureToImport, string>();
  const rounds = roundsOf(season);
  const unnamed = season.filter(({ round }) => round === undefined).map(({ at }) => at);
  const isListed = ({ round, wanting, sides }: Entry) =>
    (round ?? wanting) !== undefined && sides.length === 2;
  const join = (matches: readonly Entry[], candidates: readonly Round[]): boolean => {
    const round = candidates
      .filter((one) => takes(one, matches, unnamed))
      .sort((one, other) => distanceOf(one, matches) - distanceOf(other, matches))[0];
    if (round === undefined) return false;
    for (const { at, sides, wanting } of matches) {
      round.starts.push(at);
      for (const side of sides) round.sides.add(side);
      names.set(wanting as FixtureToImport, round.name);
    }
    return true;
  };
  const all = [...rounds.values()];
  const left: Entry[] = [];
  for (const group of splitIntoRounds(season.filter(isListed))) {
    const wanting = group.filter((entry) => entry.wanting);
    const own = [...new Set(group.flatMap(({ round = "" }) => rounds.get(round.toLowerCase()) ?? []))];
    // A new round stays whole, or a lone match on a Wednesday would take most of the next weekend along.
    if (own.length === 0)
      left.push(
        ...runsOf(wanting)
          .filter((run) => !join(run, all))
          .flat(),
      );
    else left.push(...wanting.filter((match) => !join([match], own) && !join([match], all)));
  }
  const last = season
    .flatMap(({ round }) => round?.match(ROUND_NUMBER) ?? [])
    .reduce((most, number) => Math.max(most, Number(number)), 0);
  for (const [at, round] of splitIntoRounds(left).entries())
    for (const { wanting } of round) names.set(wanting as FixtureToImport, `Round ${last + at + 1}`);
  return names;
}

/** Cuts sorted matches where they pause for so long that a later one could not join the earlier ones. */
function runsOf(sorted: readonly Entry[]): Entry[][] {
  const runs: Entry[][] = [];
  for (const [place, match] of sorted.entries()) {
    if (match.at - (sorted[place - 1]?.at ?? -Infinity) > NEAR_MS) runs.push([]);
    runs.at(-1)?.push(match);
  }
  return runs;
}

/** By their names in lower case. */
function roundsOf(season: readonly Entry[]): Map<string, Round> {
  const named = season.filter(({ round }) => round !== undefined).sort((one, other) => one.at - other.at);
  return new Map(
    Array.from(
      Map.groupBy(named, ({ round = "" }) => round.toLowerCase()),
      ([key, matches]) => {
        const middle = matches[(matches.length - 1) >> 1] as Entry;
        const starts = matches.map(({ at }) => at).filter((at) => Math.abs(at - middle.at) < ROUND_SPAN_MS);
        return [
          key,
          { name: middle.round as string, sides: new Set(matches.flatMap(({ sides }) => sides)), starts },
        ];
      },
    ),
  );
}

/** @param between the starts of matches without a round, which may fill the days between the round and these matches */
function takes(round: Round, matches: readonly Entry[], between: readonly number[]): boolean {
  const starts = [...round.starts, ...matches.map(({ at }) => at)];
  const [first, last] = [Math.min(...starts), Math.max(...starts)];
  if (last - first >= ROUND_SPAN_MS) return false;
  if (matches.some(({ sides }) => sides.some((side) => round.sides.has(side)))) return false;
  const [from, to] = [Math.min(...round.starts), Math.max(...round.starts)];
  const steps = [...starts, ...between.filter((at) => at > first && at < last)].sort(
    (one, other) => one - other,
  );
  return steps.every((at, place) => {
    const before = steps[place - 1] ?? at;
    return at - before <= NEAR_MS || (before >= from && at <= to);
  });
}

function distanceOf({ starts }: Round, matches: readonly Entry[]): number {
  return Math.min(...matches.map(({ at }) => Math.min(...starts.map((start) => Math.abs(start - at)))));
}
