// Adds and ends the stops of a whole match, from version 10 on. They also reach the markets that it gets later.

import type { BookState } from "../../all-features/book-state.ts";
import { amended, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { catchUp, storeFixture } from "../fixtures/follow-fixture.ts";
import type { ChangeFixture } from "../matches/change-fixture.ts";
import { isOfFeed, newStop, NO_STOPS, type Stop, withStop } from "../stops/stop.ts";
import { storedStopsOfMatch } from "../stops/stored-stops.ts";
import { endedByResume, exceptFromEmergency } from "./resume.ts";

/** Stores the stops, and brings the markets in line with them. @returns whether they differ from the present ones */
export function storeMatchStops(state: BookState, fixture: FixtureRecord, stops: readonly Stop[]): boolean {
  if (JSON.stringify(stops) === JSON.stringify(fixture.stops ?? NO_STOPS)) {
    catchUp(state, fixture);
    return false;
  }
  storeFixture(state, amended(fixture, { stops: stops.length === 0 ? undefined : stops }));
  state.events.push({ type: "fixtureChanged", fixtureId: fixture.id });
  return true;
}

/** A stop that says the same as the newest of its cause changes nothing. @returns whether anything changed */
export function stopMatch(state: BookState, fixture: FixtureRecord, added: Stop): boolean {
  const { stops = NO_STOPS } = fixture;
  const last = stops.findLast(({ cause }) => cause === added.cause);
  const isSame = last?.owner === added.owner && last?.reason === added.reason && last?.except === undefined;
  return storeMatchStops(state, fixture, last !== undefined && isSame ? stops : withStop(stops, added));
}

/**
 * Carries out `changeFixture`.
 *
 * @param isSilent whether the feed that asks is silent
 * @returns whether anything changed
 */
export function changeMatchStops(
  state: BookState,
  fixture: FixtureRecord,
  command: ChangeFixture,
  isSilent: boolean,
): boolean {
  if (isOver(fixture)) return false;
  const { to, actor, reason } = command;
  const { stops = NO_STOPS } = fixture;
  if (command.byFeed === true)
    return storeMatchStops(state, fixture, afterFeed(state, fixture, command, isSilent));
  if (to === "suspended") return stopMatch(state, fixture, newStop(state, "staff", actor, reason));
  if (command.afterRestore === true)
    return storeMatchStops(
      state,
      fixture,
      stops.filter(({ cause }) => cause !== "restore"),
    );
  const ended = endedByResume(storedStopsOfMatch(state, fixture));
  const isExcepted = ended.some(({ cause }) => cause === "emergency");
  if (isExcepted) exceptFromEmergency(state, "fixtures", fixture.id);
  const left = stops.flatMap((stop): Stop[] => {
    if (!ended.includes(stop)) return [stop];
    return isOfFeed(stop) || stop.cause === "disputedStart" ? [lifted(stop)] : [];
  });
  if (storeMatchStops(state, fixture, left)) return true;
  if (isExcepted) state.events.push({ type: "fixtureChanged", fixtureId: fixture.id });
  return isExcepted;
}

export function lifted(stop: Stop): Stop {
  return amended(stop, { isLifted: true, isPending: undefined, except: undefined });
}

/**
 * A feed owns its stops by its name, because its key changes at a failover. Only the feed that leads the match can add one.
 * A silent feed must report before it ends any, or nothing would suspend the match again.
 */
function afterFeed(
  state: BookState,
  fixture: FixtureRecord,
  command: ChangeFixture,
  isSilent: boolean,
): readonly Stop[] {
  const { feed: leader, stops = NO_STOPS } = fixture;
  const { to, reason, code, feed: name = leader?.name } = command;
  if (leader === undefined || name === undefined) return stops;
  const isOwn = (stop: Stop): boolean => isOfFeed(stop) && stop.owner === name;
  if (to === "open") return isSilent ? stops : stops.filter((stop) => !isOwn(stop));
  if (name !== leader.name) return stops;
  const kept = stops.filter((stop) => isSilent || !isOwn(stop) || stop.cause !== "silentFeed");
  const last = kept.findLast((stop) => isOwn(stop) && stop.cause === "feed");
  // The same stop again is no news, so it stays lifted if a person has overruled it.
  const isSame =
    last !== undefined && (last.code === undefined ? last.reason === reason : last.code === code);
  if (!isSame) return withStop(kept, newStop(state, "feed", name, reason, code));
  // A stop from an older version gets its code now. Another feed reads it before it takes the lead.
  return kept.map((stop) => (stop === last ? amended(stop, { code: stop.code ?? code }) : stop));
}

/** A feed is in charge of the match again, so the stops that a person has overruled return. */
export function restoreFeedStops(state: BookState, fixture: FixtureRecord): void {
  if (isOver(fixture) || fixture.stops === undefined) return;
  const stops = fixture.stops
    .filter(({ cause, isLifted }) => cause !== "silentFeed" || isLifted !== true)
    .map((stop) => (isOfFeed(stop) ? amended(stop, { isLifted: undefined, except: undefined }) : stop));
  storeMatchStops(state, fixture, stops);
}
