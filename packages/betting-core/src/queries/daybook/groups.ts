// What reports group bets by. Sums are kept for each source, and grouped only when somebody asks, so a report follows
// competitions that were renamed or joined.

import { multipleCauseOf, refersToSubsidy } from "../../kernel/base/codes.ts";
import { sportOf } from "../../markets/sport.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { StakedLegs } from "../../features/due/lines.ts";
import { matchOf, NO_MATCH } from "../../features/results/count-result.ts";
import { competitionIdOf } from "../../features/fixtures/teams-of.ts";

const MULTIPLE_TYPES = ["accumulator", "system", "builder", "eachWay"] as const;

export type BetGrouping = "sport" | "competition" | "match" | "type";

export interface Group {
  readonly key: string;
  /** A match and a competition have a name. */
  readonly name?: string;
}

/** A single's source is its fixture or `NO_MATCH`, and a multiple's is its type, counted from −1 down. A payment has none. */
export function sourceOf(
  { games, multiples }: BookState,
  { cause, game, reference }: Posting,
): number | undefined {
  if (game !== 0) return matchOf(games.get(game)!);
  if (refersToSubsidy(cause)) return NO_MATCH;
  if (multipleCauseOf(cause) === undefined) return undefined;
  return -1 - MULTIPLE_TYPES.indexOf(typeOf(multiples.read(reference)!));
}

function typeOf({ parts, folds }: StakedLegs): (typeof MULTIPLE_TYPES)[number] {
  const legs = parts[0]!.length;
  if (legs === 1) return parts.length > 1 ? "eachWay" : "builder";
  return folds[0] === legs ? "accumulator" : "system";
}

export function groupOf(state: BookState, by: BetGrouping, source: number): Group {
  if (by === "type") return { key: source < 0 ? MULTIPLE_TYPES[-1 - source]! : "single" };
  if (source <= NO_MATCH) return { key: source === NO_MATCH ? "otherGames" : "multiples" };
  const fixture = state.fixtures.get(source)!;
  if (by === "match") return { key: String(source), name: fixture.name };
  const competition = state.competitions.mainOf(competitionIdOf(state, fixture));
  if (by === "sport") return { key: competition?.sport ?? sportOf(fixture) };
  // A book has no table of competitions before version 4.
  return competition === undefined
    ? { key: `named ${fixture.competition}`, name: fixture.competition }
    : { key: String(competition.id), name: competition.name };
}
