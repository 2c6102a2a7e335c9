// A source names an earlier start than the book has, and the book cannot tell which is newer. If the source is right, later
// bets would be placed on a match that is under way. So betting stops at the earlier start, until a person decides.

import type { BookState } from "../../all-features/book-state.ts";
import { stopping, type TickWork } from "../../kernel/apply/expire.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { amended, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import type { PutFixture } from "../matches/put-fixture.ts";
import { newStop, NO_STOPS, type Stop, withStop } from "../stops/stop.ts";
import { lifted, storeMatchStops } from "./match-stops.ts";

const REASON = "The start time is being checked";

/** After an import. @param old the fixture before it */
export function followDisputes(state: BookState, old: FixtureRecord | undefined, command: PutFixture): void {
  const fixture = old && state.fixtures.get(old.id);
  if (state.version < SINCE.stops || fixture === undefined || isOver(fixture)) return;
  const { listed, feed, startsAt } = command;
  const { stops = NO_STOPS } = fixture;
  if (listed?.disputed === true) return dispute(state, fixture, listed.source, startsAt);
  if (!stops.some(isDispute)) return;
  const isByPerson = (listed === undefined && feed === undefined) || listed?.overrule === true;
  const isDecided = isByPerson && fixture.startsAt !== old?.startsAt;
  const left = stops.flatMap((stop): Stop[] => {
    if (!isDispute(stop)) return [stop];
    if (fixture.startsAt <= (stop.from as number)) return [];
    const isOfSource = listed?.facts === undefined && (listed?.source ?? feed?.name) === stop.owner;
    // The source has taken its start back.
    if (isOfSource && startsAt !== stop.from) return stop.isLifted === true ? [stop] : [];
    // With `keep`, a person has seen both starts, and has chosen the book's.
    return isDecided || (isOfSource && listed?.keep === true) ? [lifted(stop)] : [stop];
  });
  storeMatchStops(state, fixture, left);
}

/** A person has recorded when the match really began. */
export function endDisputes(state: BookState, fixtureId: number): void {
  const fixture = state.fixtures.get(fixtureId) as FixtureRecord;
  if (fixture.stops?.some(isDispute) === true && !isOver(fixture))
    storeMatchStops(
      state,
      fixture,
      fixture.stops.map((stop) => (isDispute(stop) ? lifted(stop) : stop)),
    );
}

/** A start that a person has overruled stays so, under whatever name its file comes again. */
function dispute(state: BookState, fixture: FixtureRecord, source: string, from: number): void {
  const { stops = NO_STOPS } = fixture;
  if (stops.some((stop) => isDispute(stop) && stop.from === from)) return;
  const stop = { ...newStop(state, "disputedStart", source, REASON), from };
  if (from < fixture.startsAt)
    storeMatchStops(state, fixture, withStop(stops, from > state.at ? { ...stop, isPending: true } : stop));
}

function isDispute({ cause }: Stop): boolean {
  return cause === "disputedStart";
}

/** Bets are refused from that time on in any case. The tick makes the markets show it. */
export const BEGIN_PENDING_STOPS: TickWork<BookState> = stopping(
  ({ fixtures }) => fixtures.stopping,
  "match",
  (state, id) => {
    const fixture = state.fixtures.get(id) as FixtureRecord;
    const stops = (fixture.stops ?? NO_STOPS).map((stop) =>
      (stop.from ?? 0) <= state.at ? amended(stop, { isPending: undefined }) : stop,
    );
    // The markets of a match that is over may be in the archive.
    if (isOver(fixture)) state.fixtures.put(id, amended(fixture, { stops }));
    else storeMatchStops(state, fixture, stops);
    return 1 + fixture.gameIds.length;
  },
);
