// A match in the form in which the shape of its competition is judged.
import { teamKeyOf } from "@quorumbook/betting-core/internal";
import type { Match } from "../match.ts";

export interface Meeting {
  readonly match: Match;
  readonly at: number;
  /** The keys of the two sides. */
  readonly sides: readonly string[];
  /** The same for both orders of the sides. */
  readonly pair: string;
}

/** The dated matches of two sides, earliest first. */
export function meetingsOf(matches: readonly Match[]): Meeting[] {
  return matches
    .flatMap((match) => {
      if (match.start === undefined || match.participants.length !== 2) return [];
      const sides = match.participants.map(sideKeyOf);
      return { match, at: match.start.at, sides, pair: sides.toSorted().join("\n") };
    })
    .sort((one, other) => one.at - other.at);
}

export function pairOf({ participants }: Match): string {
  return participants.map(sideKeyOf).sort().join("\n");
}

export function sideKeyOf(name: string): string {
  const { key, group } = teamKeyOf(name);
  return `${key} ${group}`.trim();
}

export function sidesOf(meetings: readonly Meeting[]): Set<string> {
  return new Set(meetings.flatMap(({ sides }) => sides));
}

export function pairsOf(meetings: readonly Meeting[]): number {
  return new Set(meetings.map(({ pair }) => pair)).size;
}

/** How often each of at least three sides meets each other one. It is 0 if that differs. */
export function roundRobinsOf(meetings: readonly Meeting[]): number {
  const { size } = sidesOf(meetings);
  const pairs = [...Map.groupBy(meetings, ({ pair }) => pair).values()];
  const times = (2 * meetings.length) / (size * (size - 1));
  const isEven = pairs.every((own) => own.length === times && sidesOf(own).size === 2);
  return size >= 3 && isEven ? times : 0;
}
