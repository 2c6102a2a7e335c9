// Says whether the matches of a request have changed. Prices, bets and the minute change all the time, so they do not count.

import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { isReported } from "../fixtures/fixture-life.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { NONE } from "../../kernel/games/game-record.ts";
import { APPROVALS, type ApprovalRecord, type Watched } from "./approvals-table.ts";

export function stampOf(state: BookState, { fixtureIds, gameIds }: Watched): string {
  const facts = [
    fixtureIds.map((id) => ofFixture(state.fixtures.get(id))),
    gameIds.map((id) => ofGame(state, id)),
  ];
  return state.hasher.start(APPROVALS.tag).text(JSON.stringify(facts)).finish().hex();
}

export function isOutdated(state: BookState, { state: step, watched, stamp }: ApprovalRecord): boolean {
  return step === "open" && watched !== undefined && stampOf(state, watched) !== stamp;
}

/** When the first of these begins that has no result yet. A game that names no start may be running now. */
export function firstStartOf(state: BookState, { fixtureIds, gameIds }: Watched): number {
  const ofFixtures = fixtureIds.flatMap((id) => state.fixtures.get(id)?.gameIds ?? []);
  return [...ofFixtures, ...gameIds].reduce((first, id) => Math.min(first, startOf(state, id)), Infinity);
}

function startOf({ at, fixtures, games, version }: BookState, id: number): number {
  const game = games.isArchived(id) ? undefined : games.get(id);
  if (game === undefined || game.result !== null) return Infinity;
  const fixture = fixtures.of(game);
  if (game.status === "closed" || (fixture !== undefined && isReported(fixture))) return at;
  const { startsAt, closesAt } = game.text;
  const neverCloses = closesAt === NONE && version >= SINCE.requestsWaitForStart;
  return Math.min(fixture?.startsAt ?? startsAt, neverCloses ? Infinity : closesAt);
}

/** `scoredAt` shows a red card, and a goal that was taken back again. */
function ofFixture(fixture: FixtureRecord | undefined): unknown {
  if (fixture === undefined) return null;
  const { startsAt, participants, facts, live, withdrawn, realStart } = fixture;
  return [startsAt, participants, facts, live?.phase, live?.score, live?.scoredAt, withdrawn, realStart?.at];
}

/** A game of the archive has a result, so no file is read. */
function ofGame({ fixtures, games }: BookState, id: number): unknown {
  const game = games.isArchived(id) ? undefined : games.get(id);
  if (game === undefined || game.result !== null) return null;
  return [game.text.startsAt, game.text.closesAt, game.status === "closed", ofFixture(fixtures.of(game))];
}
