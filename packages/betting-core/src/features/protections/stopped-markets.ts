// Which markets a waiting result or start would decide.

import type { BookState } from "../../all-features/book-state.ts";
import type { Score } from "../../kernel/base/refusal-details.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { decidedOutcomes } from "../../markets/decided-outcomes.ts";
import type { ReportedFacts } from "../../markets/facts.ts";
import { marketsDecidedBy } from "../fixtures/deciding-matches.ts";
import { hasBegun, standingOf } from "../fixtures/fixture-life.ts";
import { type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import type { Stops } from "../inbox/protection.ts";

/** Returns the games without a result that these stop now. It reads no file. */
export function gamesStoppedBy(state: BookState, { games = [], results = [], starts = [] }: Stops): number[] {
  const undecided = (ids: readonly number[]): GameRecord[] =>
    ids
      .flatMap((id) => (state.games.isArchived(id) ? [] : (state.games.get(id) ?? [])))
      .filter(({ result }) => result === null);
  const ofMatch = (
    id: number,
    decides: (match: FixtureRecord, game: GameRecord) => boolean,
  ): GameRecord[] => {
    const match = state.fixtures.get(id);
    if (match === undefined || isOver(match)) return [];
    return undecided(marketsDecidedBy(state, match)).filter((game) => decides(match, game));
  };
  return [
    ...undecided(games),
    ...results.flatMap(({ fixtureId, facts }) =>
      ofMatch(fixtureId, (match, game) => isDecidedByFacts(match, game, facts)),
    ),
    ...starts.flatMap(({ fixtureId, startsAt }) =>
      ofMatch(fixtureId, (match, game) => startsAt <= state.at && wouldBeLate(state, match, game)),
    ),
  ].map(({ text }) => text.id);
}

/** The facts need not be valid, because a feed's proposal is not tested before somebody records it. */
function isDecidedByFacts(
  match: FixtureRecord,
  { trading, staked }: GameRecord,
  facts: ReportedFacts,
): boolean {
  const isOwn = trading?.fixture === match.id;
  if (facts.state === "postponed") return isOwn;
  if (facts.state !== "halfTime" || !match.inPlay) return true;
  const kind = isOwn ? trading.kind : null;
  if (kind === null) return false;
  const { halfTime } = facts;
  if (kind.period === "firstHalf" || halfTime === undefined) return kind.period === "firstHalf";
  const known = standingOf(match);
  const [home, away] = known?.score ?? halfTime;
  const score: Score = [Math.max(home, halfTime[0]), Math.max(away, halfTime[1])];
  const before = known === undefined ? 0 : decidedOutcomes(kind, known, staked.length);
  return decidedOutcomes(kind, { score, halfTime }, staked.length) !== before;
}

/** Once the book knows that a match is in play, its own markets have prices for that, and no start voids their new bets. */
function wouldBeLate({ at, version }: BookState, match: FixtureRecord, { trading }: GameRecord): boolean {
  return trading?.fixture !== match.id || !match.inPlay || !hasBegun(match, at, version);
}
