// The outline of the offer: which matches a page would list, without their names and prices. A page arranges its list
// from this, and then reads only the fixtures that are in sight.

import type { UnixMillis } from "../../kernel/base/units.ts";
import { type Sport, sportOf } from "../../markets/sport.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { competitionKey, isEarlier, type StartPlace } from "../fixtures/start-order.ts";
import { ROWS_PER_PAGE_MAX } from "../lists/paging.ts";

/** A club's season fits into one page. */
export const OUTLINE_FIXTURES_MAX = 500;

/** Says which part of the offer to outline. */
export interface OfferQuery {
  /** Finished matches are listed if they started at this time or later. Default: none are. */
  readonly resultsFrom?: number;
  /** The `next` of the page before. */
  readonly from?: { readonly startsAt: number; readonly id: number };
}

/** The matches that take bets, are in play or have just ended: up to 500, those with the earliest starts. */
export interface OfferView {
  /** Sorted by sport and name. */
  readonly competitions: readonly {
    readonly sport: Sport;
    readonly name: string;
    /** Earliest start first. `stage` is absent until a score or a result is reported. */
    readonly fixtures: readonly {
      readonly id: number;
      readonly startsAt: UnixMillis;
      readonly inPlay?: true;
      readonly stage?: "live" | "over";
    }[];
    /** How many of its fixtures are scheduled after this page. */
    readonly later: number;
  }[];
  /** Where the next page begins; null on the last. */
  readonly next: { readonly startsAt: number; readonly id: number } | null;
}

type Row = OfferView["competitions"][number]["fixtures"][number];
type Competition = { sport: Sport; name: string; fixtures: Row[]; later: number };

export function offerView(state: BookState, query: OfferQuery): OfferView {
  const { resultsFrom = Number.POSITIVE_INFINITY, from = { startsAt: 0, id: 0 } } = query;
  const { byState, scheduled } = state.fixtures.orders;
  const firstResult = { startsAt: resultsFrom, id: 0 };
  const firstFrom = (place: StartPlace): StartPlace | undefined =>
    earlierOf(
      earlierOf(byState.scheduled.firstFrom(place), byState.halfTime.firstFrom(place)),
      byState.final.firstFrom(isEarlier(place, firstResult) ? firstResult : place),
    );
  const competitions = new Map<string, Competition>();
  const entryOf = (key: string, sport: Sport, name: string): Competition => {
    const entry = competitions.get(key) ?? { sport, name, fixtures: [], later: 0 };
    competitions.set(key, entry);
    return entry;
  };

  let next = firstFrom(from);
  for (let listed = 0, looked = 0; listed < OUTLINE_FIXTURES_MAX && looked < ROWS_PER_PAGE_MAX; looked++) {
    if (next === undefined) break;
    const fixture = state.fixtures.get(next.id) as FixtureRecord;
    next = firstFrom({ startsAt: next.startsAt, id: next.id + 1 });
    const row = rowOf(state, fixture);
    if (row === undefined) continue;
    entryOf(competitionKey(fixture), sportOf(fixture), fixture.competition).fixtures.push(row);
    listed++;
  }
  for (const [key, { sport, competition, order }] of scheduled) {
    const later = next === undefined ? 0 : order.countFrom(next);
    if (later > 0) entryOf(key, sport, competition).later = later;
  }
  // A restored node has met the competitions in another order, and must give the same answer.
  const sorted = [...competitions].sort(([one], [other]) => (one < other ? -1 : 1));
  return { competitions: sorted.map(([, entry]) => entry), next: next ?? null };
}

function earlierOf(one: StartPlace | undefined, other: StartPlace | undefined): StartPlace | undefined {
  return one === undefined || (other !== undefined && isEarlier(other, one)) ? other : one;
}

/** Undefined for a match that has neither prices nor a score to show. */
function rowOf({ games, archive, at }: BookState, fixture: FixtureRecord): Row | undefined {
  const { id, startsAt, inPlay, facts, live, gameIds } = fixture;
  if (gameIds.some((game) => archive.isGameForgotten(game))) return undefined;
  if (facts?.state === "final" || live?.phase === "ended") return { id, startsAt, stage: "over" };
  if (live !== undefined) return { id, startsAt, stage: "live" };
  const isOnOffer = (game: number): boolean => {
    const status = games.isArchived(game) ? undefined : games.get(game)?.status;
    return status === "open" || status === "suspended";
  };
  // A provisional match closes early and may open again, so it stays until its listed start.
  const isAwaited = fixture.provisional === true && startsAt > at;
  if (!isAwaited && !gameIds.some(isOnOffer)) return undefined;
  if (facts?.state === "halfTime") return inPlay ? { id, startsAt, stage: "live" } : undefined;
  return inPlay ? { id, startsAt, inPlay } : { id, startsAt };
}
