// What a person's Resume ends, on a market or on a match.

import type { BookState } from "../../all-features/book-state.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import type { StopCause } from "../../kernel/games/stop-cause.ts";
import { isOfFeed, type Stop } from "../stops/stop.ts";
import type { EmergencyStop } from "../stops/stops-tables.ts";

/** These wait for a person, and for nothing else. */
const LEFT_TO_STAFF: ReadonlySet<StopCause> = new Set(["staff", "nonRunner", "freeze", "restore"]);
/** Each bet searches the exceptions while the emergency stop stands. */
const EXCEPTIONS_MAX = 2_500;

/**
 * Resume ends what staff have stopped, and makes an exception from the emergency stop. It overrules a feed or a source only
 * if their stop is the one in sight. Otherwise a trader who ends her own suspension would also reopen a match that the
 * feed has seen awarded meanwhile. She is told that this stop remains, and a second Resume ends it.
 *
 * @param standing the stored stops, with the one that is shown first
 */
export function endedByResume(standing: readonly Stop[]): Stop[] {
  const emergency = standing.find(({ cause }) => cause === "emergency");
  const ofStaff = standing.filter(({ cause }) => LEFT_TO_STAFF.has(cause));
  const ofFeeds = standing.filter(isOfFeed);
  const ofOthers = ofFeeds.length > 0 ? ofFeeds : standing.filter(({ cause }) => cause === "disputedStart");
  const inSight = ofOthers.filter((stop) => emergency === undefined || isOlder(stop, emergency));
  return [...(ofStaff.length > 0 ? ofStaff : inSight), ...(emergency ? [emergency] : [])];
}

/** The emergency stop has the entry of its last pull, and the time of its first. A stop from an older version has no entry. */
function isOlder({ index, at }: Stop, emergency: Stop): boolean {
  return index === 0 || (index < emergency.index && at <= emergency.at);
}

/** While the emergency stop stands, only a person can resume anything. */
export function emergencyRefusal(
  { emergency: { standing } }: BookState,
  { byKey }: FromFeed,
): Rejection | undefined {
  if (standing === undefined) return undefined;
  if (byKey === true) return { code: "taken_over" };
  return standing.fixtures.length + standing.games.length >= EXCEPTIONS_MAX
    ? invalid("reason", `The emergency stop has ${EXCEPTIONS_MAX} exceptions already. End it instead.`)
    : undefined;
}

export function exceptFromEmergency({ emergency }: BookState, list: "fixtures" | "games", id: number): void {
  const stop = emergency.standing as EmergencyStop;
  emergency.set({ ...stop, [list]: [...stop[list], id] });
}
