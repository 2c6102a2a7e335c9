// Suspends the matches of a feed whose last good report has run out. Its source may be silent, or its process dead.

import { SYSTEM } from "../../base/units.ts";
import type { BookState } from "../../state/book-state.ts";
import { amended, type FixtureRecord, fixtureStateOf, isOver } from "../../state/tables/fixtures-table.ts";
import { changeFixture } from "../fixtures/change-fixture.ts";
import type { FeedView } from "./feeds-table.ts";

/** Bettors read this reason. */
const SILENT = "The data feed is silent";
/** A match that began earlier takes no more bets. */
const BEGUN_MS = 86_400_000;

/** It does one feed a tick. @param stopsMax after so many markets, the rest waits for the next tick */
export function suspendSilent(state: BookState, stopsMax: number): void {
  const { feeds, fixtures, at } = state;
  const place = feeds.expiring.due(at);
  if (place === 0) return;
  const feed = feeds.get(place) as FeedView;
  let stopsLeft = stopsMax;
  let next = fixtures.firstFrom(at - BEGUN_MS, 0);
  for (; next !== undefined; next = fixtures.firstFrom(next.startsAt, next.id + 1)) {
    if (!isRunBy(feed.name, next)) continue;
    if (stopsLeft <= 0) return;
    const stop = { fixtureId: next.id, to: "suspended", reason: SILENT, byFeed: true } as const;
    if (changeFixture.decide(state, { type: "changeFixture", actor: SYSTEM, ...stop }) === 1)
      stopsLeft -= 1 + next.gameIds.length;
  }
  feeds.put(place, amended(feed, { validUntil: undefined }));
}

function isRunBy(name: string, fixture: FixtureRecord): boolean {
  const isPending = !isOver(fixture) && fixtureStateOf(fixture) !== "postponed";
  return fixture.feed?.name === name && isPending && fixture.control !== "hand";
}
