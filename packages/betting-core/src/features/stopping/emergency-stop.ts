// The emergency stop covers every market, also those that come later, and the requests that wait in play. It is one row,
// which every bet asks, so it holds from its own entry on. Ticks then take it to the markets, so that pages show it.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, flag, number, optional, reason, word } from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import { amended, isOver } from "../fixtures/fixtures-table.ts";
import { followStops } from "../fixtures/follow-fixture.ts";
import { newStop, NO_STOPS, withStop } from "../stops/stop.ts";
import { beginSweep } from "../sweeps/sweep.ts";
import { AFTER_THE_EMERGENCY_STOP } from "./stop-sweeps.ts";

/** Customers see this unless whoever pulls the stop gives a reason. */
export const EMERGENCY_REASON = "Suspended by the operator";
/** Two are enough to keep each of them from ending the stop alone. */
const OWNERS_MAX = 8;

/** Stops all betting and all cash-outs. If the stop stands already, this takes back its exceptions. */
export interface PullEmergencyStop extends Envelope {
  readonly type: "pullEmergencyStop";
  /** Everybody sees it. */
  readonly reason?: string;
  /** Who pulls it, if not the actor. A server names an API key here. */
  readonly owner?: string;
}

/** Ends the emergency stop. A market opens unless something else stops it. */
export interface EndEmergencyStop extends Envelope, FromFeed {
  readonly type: "endEmergencyStop";
  /** A stop that was pulled after this entry stays, so that a late copy of the command cannot end it. */
  readonly seenIndex: number;
  readonly reason?: string;
  /** The command is refused with `taken_over` if anybody else has pulled the stop. */
  readonly ifOnlyBy?: string;
}

const SHARED = {
  since: SINCE.stops,
  actor: "any",
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",
  answer: changedOrNot,
} as const;

export const pullEmergencyStop: Declaration<PullEmergencyStop, Changed> = {
  type: "pullEmergencyStop",
  ...SHARED,
  body: fieldsOf({ reason: optional(reason), owner: optional(word) }),

  decide(state, { type, actor, reason = EMERGENCY_REASON, owner = actor }) {
    const { at = state.at, owners: earlier = [] } = state.emergency.standing ?? {};
    const owners = [...new Set([...earlier, owner])].slice(0, OWNERS_MAX);
    state.emergency.set({ at, reason, owners, fixtures: [], games: [] }, state.index);
    state.note(type, { actor, reason });
    beginSweep(state, AFTER_THE_EMERGENCY_STOP, state.games.count);
    return 1;
  },
};

export const endEmergencyStop: Declaration<EndEmergencyStop, Changed> = {
  type: "endEmergencyStop",
  ...SHARED,
  body: fieldsOf({
    seenIndex: number,
    reason: optional(reason),
    ifOnlyBy: optional(word),
    byKey: optional(flag),
  }),

  decide(state, { type, actor, seenIndex, reason, ifOnlyBy, byKey }) {
    const { standing, pulledIndex } = state.emergency;
    if (standing === undefined) return 0;
    if (ifOnlyBy !== undefined && standing.owners.some((owner) => owner !== ifOnlyBy))
      return { code: "taken_over" };
    if (pulledIndex > seenIndex) return 0;
    if (byKey === true) leaveToTraders(state, standing.reason);
    state.emergency.set(undefined);
    state.note(type, { actor, ...present("reason", reason) });
    beginSweep(state, AFTER_THE_EMERGENCY_STOP, state.games.count);
    return 1;
  },
};

/** An API key must not reopen a match that a person has taken over, so each of these gets a stop that staff end. */
function leaveToTraders(state: BookState, reason: string): void {
  const { fixtures, emergency } = state;
  for (const [id, fixture] of fixtures.entries()) {
    if (fixture.control !== "hand" || isOver(fixture) || !emergency.coversMatch(id)) continue;
    const stops = withStop(fixture.stops ?? NO_STOPS, newStop(state, "staff", undefined, reason));
    fixtures.put(id, amended(fixture, { stops }));
  }
}

/** A market of a match follows its stops when it is opened. This does the same for any other game. */
export function stopNewGame(state: BookState, gameId: number): void {
  if (state.emergency.standing !== undefined) followStops(state, gameId);
}
