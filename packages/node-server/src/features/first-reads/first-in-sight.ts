// Foresees which matches the page's list begins with. The page arranges its list itself, in `match-day.ts`, and reads any
// match that it lacks. So a wrong guess costs a request, and never shows a wrong list.
import type { OfferView } from "@quorumbook/betting-core";

const DAY_MS = 86_400_000;
const IN_SIGHT = 40;
/** A competition shows only its latest results. */
const RESULTS_SHOWN = 3;
const RANKS = { live: 0, later: 1, over: 2 } as const;

interface Line {
  readonly id: number;
  readonly sport: string;
  readonly competition: string;
  readonly day: number;
  readonly rank: number;
  /** It orders the lines of one rank: by their start, but results with the latest first. */
  readonly place: number;
}

/** Returns the ids of the fixtures. @param midnight any time at which a day of the reader begins */
export function firstInSight({ competitions }: OfferView, now: number, midnight: number): number[] {
  const lines = competitions.flatMap(({ sport, name, fixtures }) => {
    const all = fixtures.flatMap(({ id, startsAt, inPlay, stage }): Line[] => {
      if (stage === undefined && startsAt <= now && !inPlay) return [];
      const rank = RANKS[stage ?? (startsAt > now ? "later" : "live")];
      const day = Math.floor((Math.max(startsAt, now) - midnight) / DAY_MS);
      return [{ id, sport, competition: name, day, rank, place: stage === "over" ? 0 - startsAt : startsAt }];
    });
    let results = 0;
    return all.sort(inOrder).filter(({ rank }) => rank !== RANKS.over || ++results <= RESULTS_SHOWN);
  });
  return [...Map.groupBy(lines.sort(inOrder), ({ day }) => day).values()]
    .flatMap((ofDay) => ranked(ofDay, "sport"))
    .flatMap((ofSport) => ranked(ofSport, "competition").flat())
    .slice(0, IN_SIGHT)
    .map(({ id }) => id);
}

function inOrder(one: Line, other: Line): number {
  return one.day - other.day || one.rank - other.rank || one.place - other.place || one.id - other.id;
}

/** A group with a live match comes first, and then the one with most matches. */
function ranked(lines: readonly Line[], by: "sport" | "competition"): Line[][] {
  const groups = [...Map.groupBy(lines, (line) => line[by]).values()];
  return groups.sort((one, other) => one[0]!.rank - other[0]!.rank || other.length - one.length);
}
