// Suspends the matches of a feed whose last good report has run out. Its source may be silent, or its process dead.

import type { BookState } from "../../state/book-state.ts";
import { suspendIfSilent } from "../fixtures/change-fixture.ts";
import type { FeedRecord } from "./feeds-table.ts";
import { workOn, workOnNextDue } from "../freezes/failed-work.ts";

/** A match that began earlier is left as it is. It takes no bets either, because `statusAt` looks at its feed. */
const BEGUN_MS = 86_400_000;

/** It does one feed a tick. @param stopsMax after so many markets, the rest waits for the next tick */
export function suspendSilent(state: BookState, stopsMax: number): void {
  workOnNextDue(state, state.feeds.expiring, "feed", (place) => suspendMatchesOf(state, place, stopsMax));
}

function suspendMatchesOf(state: BookState, place: number, stopsMax: number): void {
  const { feeds, fixtures, freezes, at } = state;
  const feed = feeds.get(place) as FeedRecord;
  let stopsLeft = stopsMax;
  let next = fixtures.firstFrom(at - BEGUN_MS, 0);
  for (; next !== undefined; next = fixtures.firstFrom(next.startsAt, next.id + 1)) {
    if (next.feed?.name !== feed.name || freezes.hasId("match", next.id)) continue;
    if (stopsLeft <= 0) return;
    const { id } = next;
    if (workOn(state, { kind: "match", id }, () => suspendIfSilent(state, id)))
      stopsLeft -= 1 + next.gameIds.length;
  }
  feeds.put(place, { ...feed, isStopped: true });
}
