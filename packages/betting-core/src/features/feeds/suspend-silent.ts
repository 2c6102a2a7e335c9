// Suspends the matches of a feed whose last good report has run out. Its source may be silent, or its process dead.

import type { BookState } from "../../all-features/book-state.ts";
import type { TickWork } from "../../kernel/apply/expire.ts";
import { nextDue, workOn, workOnNextDue } from "../../kernel/apply/failed-work.ts";
import { suspendIfSilent } from "../matches/change-fixture.ts";
import type { FeedRecord } from "./feeds-table.ts";

/** A match that began earlier is left as it is. It takes no bets either, because `statusAt` looks at its feed. */
const BEGUN_MS = 86_400_000;

/** It does one feed a tick. If the tick may stop no more markets, the rest waits for the next one. */
export const SUSPEND_SILENT_FEEDS: TickWork<BookState> = {
  isDue: (state, at) => nextDue(state, state.feeds.expiring, "feed", at) !== 0,
  run(state, { stopsLeft }) {
    workOnNextDue(state, state.feeds.expiring, "feed", (place) => suspendMatchesOf(state, place, stopsLeft));
  },
};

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
