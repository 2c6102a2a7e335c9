// Fixtures as queries show them.

import type { BookState } from "../../all-features/book-state.ts";
import type { FixturesQuery } from "../../book.ts";
import { present } from "../../kernel/base/present.ts";
import { trusted, type UnixMillis } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { sportOf } from "../../markets/sport.ts";
import { wordSearch } from "../../markets/word-search.ts";
import { type Page, pageOf } from "../lists/paging.ts";
import { decidesWhoGoesThrough, whoWentThrough } from "../competitions/knock-out.ts";
import { waitsBeforeIncidents } from "../fixtures/deciding-matches.ts";
import { isSilent } from "../fixtures/fixture-life.ts";
import {
  amended,
  type FixtureRecord,
  fixtureStateOf,
  isOver,
  type LiveRecord,
} from "../fixtures/fixtures-table.ts";
import { gameView } from "../fixtures/game-view.ts";
import { phaseEndOf } from "../fixtures/match-clock.ts";
import { betDelayOf, lagOf } from "../fixtures/source-lag.ts";
import { isEarlier, type StartPlace } from "../fixtures/start-order.ts";
import { competitionIdOf } from "../fixtures/teams-of.ts";
import { belongingView } from "../teams/team-queries.ts";
import { mainMarketOf } from "./changed-sport.ts";
import { marksView } from "./feed-marks.ts";
import { goalsView } from "./goals.ts";
import { guessView } from "./guess-marks.ts";
import { lackingView, waitingMarketsOf } from "./lacking-facts.ts";
import { listedView } from "./last-listed.ts";
import type { FixtureView, LiveView } from "./views.ts";
import { suspensionView } from "./suspension-view.ts";

export function fixtureView(state: BookState, fixture: FixtureRecord): FixtureView {
  const hidden = {
    staleAt: undefined,
    modelAt: undefined,
    modelConfirmedAt: undefined,
    waits: undefined,
    lapsed: undefined,
    awaitsDate: undefined,
    lapsedOffer: undefined,
    goals: undefined,
    voidsAt: undefined,
    halfTimeIndex: undefined,
    noticedAt: undefined,
    endedAt: undefined,
    guess: undefined,
    reversals: undefined,
    stops: undefined,
  };
  const { facts, live, feed, listed, ...fields } = amended(fixture, hidden);
  const shown: Omit<typeof fields, "goals"> = fields;
  const main = mainMarketOf(state, fixture);
  return {
    ...shown,
    ...suspensionView(state, fixture),
    state: fixtureStateOf(fixture),
    ...present("facts", facts ?? undefined),
    ...(state.version >= SINCE.fixtureDetails && detailsView(fixture)),
    ...(live !== undefined && { live: liveView(live, state.version) }),
    ...goalsView(fixture, state.version),
    ...present("waits", waitsBeforeIncidents(fixture)),
    ...(lagOf(state.rules, fixture) !== undefined && { betDelayMs: betDelayOf(state.rules, fixture) }),
    ...(state.version >= SINCE.teams && belongingView(state, fixture)),
    ...(state.version >= SINCE.stages &&
      decidesWhoGoesThrough(fixture) && { knockOut: present("through", whoWentThrough(state, fixture)) }),
    ...guessView(state, fixture),
    ...lackingView(state, fixture),
    ...(feed !== undefined && { feed: marksView(state, fixture, feed) }),
    ...(listed !== undefined && { listed: listedView(fixture, listed) }),
    ...(isSilent(fixture, state.at) && !isOver(fixture) && { liveOutOfDate: true }),
    ...(main === undefined ? {} : { main: gameView(state, main) }),
  };
}

function detailsView(fixture: FixtureRecord): Pick<FixtureView, "sport" | "numbers"> {
  const {
    participants,
    numbers = participants.length > 2 ? participants.map((_, at) => at + 1) : undefined,
  } = fixture;
  return { sport: sportOf(fixture), ...present("numbers", numbers) };
}

function liveView(record: LiveRecord, version: number): LiveView {
  const clockAt = record.phase === "halfTime" ? undefined : record.clockAt;
  const hidden = { validUntil: undefined, scoredAt: undefined, stoppedByKeyOf: undefined };
  const live = amended(record, { ...hidden, clockAt }) as LiveView;
  const endsAt = version < SINCE.phasesEnd ? undefined : phaseEndOf(record, version);
  return { ...live, ...(endsAt !== undefined && { endsAt: trusted<UnixMillis>(Math.max(0, endsAt)) }) };
}

/** In the order of their starts. The cursor is a fixture, and the next page begins after the start that it has then. */
export function fixturesPage(state: BookState, query: FixturesQuery): Page<FixtureView> {
  const { fixtures } = state;
  const { competition, competitionId, from = 0, to = Number.POSITIVE_INFINITY, q = "" } = query;
  const matches = wordSearch(q);
  const order = query.state === undefined ? fixtures.orders.all : fixtures.orders.byState[query.state];
  const [first, end] = [
    { startsAt: from, id: 0 },
    { startsAt: to, id: 0 },
  ];
  /** The fixture that follows that place in the list; 0 for none. */
  const beyond = (place: StartPlace): number => {
    const next = query.latestFirst
      ? order.lastBefore(isEarlier(place, end) ? place : end)
      : order.firstFrom(isEarlier(place, first) ? first : { startsAt: place.startsAt, id: place.id + 1 });
    return next !== undefined && next.startsAt >= from && next.startsAt < to ? next.id : 0;
  };
  const after = (id: number): number => {
    const fixture = fixtures.get(id);
    return fixture === undefined ? 0 : beyond(fixture);
  };
  const view = (id: number): FixtureView | undefined => {
    const fixture = fixtures.get(id) as FixtureRecord;
    if (fixture.gameIds.some((game) => state.archive.isGameForgotten(game))) return undefined;
    if (competition !== undefined && fixture.competition !== competition) return undefined;
    if (competitionId !== undefined && competitionIdOf(state, fixture) !== competitionId) return undefined;
    if (query.feed !== undefined && (fixture.feed?.name !== query.feed || isOver(fixture))) return undefined;
    if (query.sport !== undefined && sportOf(fixture) !== query.sport) return undefined;
    if (query.lacking === true && waitingMarketsOf(state, fixture).length === 0) return undefined;
    return matches([fixture.name, fixture.competition, ...fixture.participants])
      ? fixtureView(state, fixture)
      : undefined;
  };
  return pageOf(state.files, query, beyond(query.latestFirst ? end : first), after, view, after);
}
