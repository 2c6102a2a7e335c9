// The leader's tick does what log time has made due. It also writes what settlements owe in larger slices than other
// entries do (see follow-ups.ts), so that an idle book is done with them soon.

import { fieldsOf } from "../base/bytes/layout.ts";
import { type GameId, SYSTEM, trusted } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";

import { SINCE } from "../base/versions.ts";
import { canLevel } from "../features/club/level.ts";
import { suspendSilent } from "../features/feeds/suspend-silent.ts";
import { voidLacking } from "../features/fixtures/lacking-facts.ts";
import { lapse } from "../features/fixtures/lapse.ts";
import { changeStatus } from "../features/games/change-status.ts";
import { catchUp } from "../features/games/follow-fixture.ts";
import { AFTER_THE_RAISE } from "../features/games/raise-sweep.ts";
import { OUT_OF_DATE, stopGame } from "../features/games/stops.ts";
import { continueSweep } from "../features/games/sweep.ts";
import { voidGame } from "../features/games/void-game.ts";
import { areVisitsDue, visitMultiples } from "../features/multiples/visit-multiples.ts";
import { expireDeposits } from "../features/payments/close-payment.ts";
import { AFTER_A_RESTORE } from "../features/restores/restore-sweep.ts";
import { MULTIPLES_AT_RISK, SINGLES_AT_RISK } from "../features/risk/risk-sweeps.ts";
import { REFUSED_GUESSES, THIN_GUESSES } from "../features/rule-changes/guess-sweeps.ts";
import { enterOldNames, hasOldNames } from "../features/teams/enter-names.ts";
import type { BookState } from "../state/book-state.ts";
import { type GameRecord, STOP } from "../state/tables/game-record.ts";
import type { Declaration } from "./declaration.ts";
import { decideWaiting, isWaitingDue } from "./waiting.ts";
import { doTask, nextDue, type RowKind, workOnNextDue } from "../features/freezes/failed-work.ts";
import type { Deadlines } from "../state/tables/deadlines.ts";
import { FIRST_PAID_IN } from "../features/reviews/begin-counting.ts";

/**
 * One tick stops at most this many games, and the rest wait for the next. Bets are refused from the deadline on in any
 * case.
 */
const STOPS_PER_TICK_MAX = 512;
/** A tick does one slice of the first of these that is under way. */
const SWEEPS = [
  AFTER_A_RESTORE,
  REFUSED_GUESSES,
  THIN_GUESSES,
  AFTER_THE_RAISE,
  MULTIPLES_AT_RISK,
  SINGLES_AT_RISK,
  FIRST_PAID_IN,
];

/** The leader's tick: does what log time has made due, such as closing games and deciding waiting bets. */
export interface Expire extends Envelope {
  readonly type: "expire";
}

export const expire: Declaration<
  Expire,
  { readonly closedGames: number; readonly droppedRequests: number },
  false
> = {
  type: "expire",
  since: 1,
  actor: "any",
  body: fieldsOf({}),
  keyLifetime: "day",
  isLeaf: true,
  audited: false,
  houseCause: null,
  subjects: () => [{ kind: "task", task: "tick" }],

  decide(state) {
    const { games, fixtures, requests, at } = state;
    let stopsLeft = state.version < SINCE.boundedTicks ? Number.POSITIVE_INFINITY : STOPS_PER_TICK_MAX;
    let closedGames = 0;
    const stopDue = (deadlines: Deadlines, kind: RowKind, stop: (id: number) => number): void => {
      const counted = (id: number): void => void (stopsLeft -= stop(id));
      let goesOn = stopsLeft > 0;
      while (goesOn) goesOn = workOnNextDue(state, deadlines, kind, counted) && stopsLeft > 0;
    };
    stopDue(games.closing, "game", (id) => {
      const gameId = trusted<GameId>(id);
      changeStatus(
        state,
        { type: "closeGame", actor: SYSTEM, gameId, reason: "closesAt has passed" },
        STOP.clock,
      );
      closedGames++;
      return 1;
    });
    stopDue(fixtures.outdating, "match", (id) => 1 + catchUp(state, fixtures.get(id)));
    stopDue(games.expiring, "game", (id) => {
      stopGame(state, games.get(id) as GameRecord, "suspended", STOP.clock, OUT_OF_DATE);
      return 1;
    });
    suspendSilent(state, stopsLeft);
    for (const sweep of SWEEPS) if (continueSweep(state, sweep)) break;
    const departed = state.departures.count;
    decideWaiting(state);
    expireDeposits(state);
    if (hasOldNames(state)) doTask(state, "teams", () => enterOldNames(state));
    // A result pays every bet that stood when its entry began, so it must not share an entry with a sale.
    const hasSold = state.version >= SINCE.salesAndVoidsApart && state.departures.count > departed;
    const reference = hasSold ? 0 : voidOverdue(state);
    visitMultiples(state);
    // After a long outage the oldest records may be those of bets that still wait. Without them a repeat would be a new bet.
    const droppedRequests = isWaitingDue(state, at)
      ? 0
      : (doTask(state, "keys", () => requests.drop(at)) ?? 0);
    return { reference, first: { closedGames, droppedRequests } };
  },

  answer: () => ({ closedGames: 0, droppedRequests: 0 }),
};

/**
 * Voids one game or fixture, because an entry moves house money once at most. Another one is due at the next tick.
 *
 * @returns the tick's reference: 1 if a drawn game was voided, else 0
 */
function voidOverdue(state: BookState): number {
  const { fixtures, revealing } = state;
  let reference = 0;
  const voidDraw = (id: number): void => {
    const gameId = trusted<GameId>(id);
    const reason = "a seed was not revealed in time";
    reference = voidGame.decide(state, { type: "voidGame", actor: SYSTEM, gameId, reason }) === 1 ? 1 : 0;
  };
  if (
    !workOnNextDue(state, revealing, "game", voidDraw) &&
    !workOnNextDue(state, fixtures.abandoning, "match", (id) => lapse(state, id))
  )
    workOnNextDue(state, fixtures.voiding, "match", (id) => voidLacking(state, fixtures.get(id)!));
  return reference;
}

/** Whether an `expire` at that time would do enough to be worth a log entry. */
export function tickDue(state: BookState, at: number): boolean {
  const { games, revealing, fixtures, freezes, settlements, requests } = state;
  if (freezes.hasTask("tick")) return false;
  const deadlines: (readonly [Deadlines, RowKind])[] = [
    [state.payments.expiring, "payment"],
    [games.closing, "game"],
    [games.expiring, "game"],
    [revealing, "game"],
    [fixtures.abandoning, "match"],
    [fixtures.voiding, "match"],
    [fixtures.outdating, "match"],
    [state.feeds.expiring, "feed"],
  ];
  return (
    deadlines.some(([each, kind]) => nextDue(state, each, kind, at) !== 0) ||
    !state.sweeps.isEmpty ||
    isWaitingDue(state, at) ||
    (!settlements.isEmpty && !freezes.hasTask("settlements")) ||
    areVisitsDue(state, at) ||
    (hasOldNames(state) && !freezes.hasTask("teams")) ||
    canLevel(state) ||
    (requests.dropDue(at) && !freezes.hasTask("keys"))
  );
}
