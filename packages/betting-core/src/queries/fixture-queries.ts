// Fixtures as queries show them.

import type { FixturesQuery } from "../book.ts";
import { wordSearch } from "../markets/word-search.ts";
import { present } from "../present.ts";
import type { BookState } from "../state/book-state.ts";
import { type FixtureRecord, fixtureStateOf } from "../state/fixtures-table.ts";
import type { FixtureView, Page } from "../views.ts";
import { gameView } from "./game-queries.ts";
import { pageOf } from "./paging.ts";

export function fixtureView(state: BookState, fixture: FixtureRecord): FixtureView {
  const { facts, ...fields } = fixture;
  const main = state.games.get(fixture.gameIds[0] ?? 0);
  return {
    ...fields,
    state: fixtureStateOf(fixture),
    ...present("facts", facts ?? undefined),
    ...(main === undefined ? {} : { main: gameView(state, main) }),
  };
}

/** Earliest start first. The cursor is a fixture, and the next page begins after the start that it has then. */
export function fixturesPage(state: BookState, query: FixturesQuery): Page<FixtureView> {
  const { fixtures } = state;
  const { competition, from = 0, to = Number.POSITIVE_INFINITY, q = "" } = query;
  const matches = wordSearch(q);
  const firstFrom = (startsAt: number, id: number): number => {
    const next = startsAt < from ? fixtures.firstFrom(from, 0) : fixtures.firstFrom(startsAt, id);
    return next !== undefined && next.startsAt < to ? next.id : 0;
  };
  const after = (id: number): number => firstFrom(fixtures.get(id)?.startsAt ?? to, id + 1);
  const view = (id: number): FixtureView | undefined => {
    const fixture = fixtures.get(id) as FixtureRecord;
    if (fixture.gameIds.some((game) => state.archive.isGameForgotten(game))) return undefined;
    if (competition !== undefined && fixture.competition !== competition) return undefined;
    if (query.state !== undefined && fixtureStateOf(fixture) !== query.state) return undefined;
    return matches([fixture.name, fixture.competition, ...fixture.participants])
      ? fixtureView(state, fixture)
      : undefined;
  };
  return pageOf(state.files, query, firstFrom(from, 0), after, view, after);
}
