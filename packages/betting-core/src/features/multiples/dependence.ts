// Whether the results of two legs depend on each other, by the sides, the tie and the season of their fixtures.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import { asksWhoWon, isGradedByOrder } from "../../markets/market-kind.ts";
import { namedSeasonOf } from "../../markets/name-keys.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { Sides } from "../fixtures/known-sides.ts";
import { positionsIn, shareAny } from "../fixtures/shared-sides.ts";

/** Two fixtures with the same participants that start this close together are one match, imported twice. */
const SAME_MATCH_MS = 24 * 3_600_000;
/** Two matches of the same sides that start this close together may belong to a tie that nobody has named. */
const SAME_TIE_MS = 45 * 24 * 3_600_000;

/** What a leg is about. */
export interface Subject {
  readonly fixture: FixtureRecord;
  readonly kind: MarketKind;
  readonly sides: Sides;
}

/** Returns undefined unless the game is a market of a fixture. */
export function subjectOf({ fixtures, sides }: BookState, game: GameRecord): Subject | undefined {
  const fixture = fixtures.of(game);
  return fixture && { fixture, kind: game.trading!.kind!, sides: sides.of(fixture) };
}

/** Says in a sentence why a leg cannot follow an earlier one. */
export function whyDependent({ version }: BookState, one: Subject, other: Subject): string | undefined {
  const { id, tie } = one.fixture;
  if (id === other.fixture.id) return "An earlier leg is of the same fixture. Put its picks into one leg.";
  if (tie !== undefined && tie.ref === other.fixture.tie?.ref) return "An earlier leg is of the same tie.";
  const bySides = shareAny(one.sides, other.sides) ? whySidesDepend(version, one, other) : undefined;
  if (bySides !== undefined || version < SINCE.dependentPicks) return bySides;
  return (isAboutSeason(one) || isAboutSeason(other)) && shareSeason(one, other)
    ? "An earlier leg is of the same season, and one of the two is an outright on it."
    : undefined;
}

/** The two legs have a participant in common. */
function whySidesDepend(version: number, one: Subject, other: Subject): string | undefined {
  const hasSameSides =
    !positionsIn(one.sides, other.sides).includes(-1) && !positionsIn(other.sides, one.sides).includes(-1);
  const apartMs = Math.abs(one.fixture.startsAt - other.fixture.startsAt);
  if (hasSameSides && apartMs <= SAME_MATCH_MS)
    return "An earlier leg is of a fixture with the same participants within 24 hours.";
  if (isGradedByOrder(one.kind) || isGradedByOrder(other.kind))
    return "An earlier leg shares a participant with it, and one of the two is an outright.";
  if (version < SINCE.dependentPicks) return undefined;
  // A team plays one match at a time, so its opponent has two spellings.
  if (apartMs === 0 && one.sides.teams.some((team) => team !== 0 && other.sides.teams.includes(team)))
    return "An earlier leg has one of its teams and the same start, so the two may be one match.";
  if (hasSameSides && apartMs <= SAME_TIE_MS && (asksWhoWon(one.kind) || asksWhoWon(other.kind)))
    return "An earlier leg has the same sides, and one of the two may ask who wins their tie.";
  return undefined;
}

/** Only matches make teams, so the runners of a race have none. */
function isAboutSeason({ sides: { teams } }: Subject): boolean {
  return teams.length > 2 && teams.some((team) => team !== 0);
}

/** A season that nobody has named may run over any months. */
function shareSeason(one: Subject, other: Subject): boolean {
  const { competition } = one.sides;
  const [season, otherSeason] = [namedSeasonOf(one.fixture), namedSeasonOf(other.fixture)];
  const isOtherSeason = season !== undefined && otherSeason !== undefined && season !== otherSeason;
  return competition !== 0 && competition === other.sides.competition && !isOtherSeason;
}
