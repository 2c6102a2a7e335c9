// What everybody may see of the stops of a match. It names no user.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import { type FeedMarks, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { isOfFeed } from "../stops/stop.ts";
import { storedStopsOfMatch } from "../stops/stored-stops.ts";
import type { FeedMarksView, FixtureView } from "./views.ts";

/** The suspension of a book before version 10 is a field of the record, and needs no view. */
export function suspensionView(state: BookState, fixture: FixtureRecord): Pick<FixtureView, "suspension"> {
  if (fixture.stops === undefined && state.emergency.standing === undefined) return {};
  const stops = storedStopsOfMatch(state, fixture).filter(
    ({ cause }) => cause !== "emergency" || !isOver(fixture),
  );
  const [shown] = stops;
  if (shown === undefined) return {};
  const feeds = [...new Set(stops.filter(isOfFeed).flatMap(({ owner }) => owner ?? []))];
  return {
    suspension: {
      ...present("reason", shown.reason),
      cause: shown.cause,
      ...(feeds.length > 0 && { feeds }),
    },
  };
}

export function feedStopView(
  { stops = [] }: FixtureRecord,
  marks: FeedMarks,
): Pick<FeedMarksView, "stop" | "stopCode"> {
  const own = stops.filter((stop) => isOfFeed(stop) && stop.owner === marks.name);
  const silence = own.find(({ cause }) => cause === "silentFeed");
  const stop = silence ?? own.at(-1);
  if (stop === undefined) return present("stop", marks.stop);
  return { stop: stop.reason ?? "", ...present("stopCode", silence ? ("silent" as const) : stop.code) };
}
