// The book has no clock, so the leader sends a tick whenever log time has made something due. A tick also writes what
// settlements owe in larger slices than other entries do (see follow-ups.ts), so that an idle book is done with them soon.

import { fieldsOf } from "../base/bytes/layout.ts";
import { type GameId, SYSTEM, trusted } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import { changeStatus } from "../games/change-status.ts";
import type { Deadlines } from "../games/deadlines.ts";
import { STOP } from "../games/game-record.ts";
import type { KernelState } from "../state.ts";
import type { KernelDeclaration } from "./declaration.ts";
import { doTask, nextDue, type RowKind, workOnNextDue } from "./failed-work.ts";

/**
 * One tick stops at most this many games, and the rest wait for the next. Bets are refused from the deadline on in any
 * case.
 */
const STOPS_PER_TICK_MAX = 512;

/** The leader's tick: does what log time has made due, such as closing games and deciding waiting bets. */
export interface Expire extends Envelope {
  readonly type: "expire";
}

/** One kind of work that log time makes due. */
export interface TickWork<State = KernelState> {
  /** Whether it is worth a log entry at that time. */
  isDue(state: State, at: number): boolean;
  /** Every tick calls it. Work that another item or a follow-up does has none. */
  run?(state: State, tick: Tick): void;
}

/** What the items of one tick share. */
export interface Tick {
  /** How many more games it may stop. */
  stopsLeft: number;
  /** An entry moves house money once at most, and a result must not share an entry with a cash-out. */
  mayVoid: boolean;
  mayDropKeys: boolean;
  /** The number that the book remembers of the tick. */
  reference: number;
  closedGames: number;
  droppedRequests: number;
}

export const expire: KernelDeclaration<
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
    const tick: Tick = {
      stopsLeft: state.version < SINCE.boundedTicks ? Number.POSITIVE_INFINITY : STOPS_PER_TICK_MAX,
      mayVoid: true,
      mayDropKeys: true,
      reference: 0,
      closedGames: 0,
      droppedRequests: 0,
    };
    for (const work of state.features.tickWork) work.run?.(state, tick);
    const { reference, closedGames, droppedRequests } = tick;
    return { reference, first: { closedGames, droppedRequests } };
  },

  answer: () => ({ closedGames: 0, droppedRequests: 0 }),
};

/** Whether an `expire` at that time would do enough to be worth a log entry. */
export function tickDue(state: KernelState, at: number): boolean {
  return !state.freezes.hasTask("tick") && state.features.tickWork.some((work) => work.isDue(state, at));
}

/** Work that stops games at their deadlines. @param stop returns how many games it has stopped */
export function stopping<State extends KernelState>(
  deadlinesOf: (state: State) => Deadlines,
  kind: RowKind,
  stop: (state: State, id: number, tick: Tick) => number,
): TickWork<State> {
  return {
    isDue: (state, at) => nextDue(state, deadlinesOf(state), kind, at) !== 0,
    run(state, tick) {
      const counted = (id: number): void => void (tick.stopsLeft -= stop(state, id, tick));
      while (tick.stopsLeft > 0 && workOnNextDue(state, deadlinesOf(state), kind, counted));
    },
  };
}

export const CLOSE_GAMES: TickWork = stopping(
  ({ games }) => games.closing,
  "game",
  (state, id, tick) => {
    const gameId = trusted<GameId>(id);
    changeStatus(
      state,
      { type: "closeGame", actor: SYSTEM, gameId, reason: "closesAt has passed" },
      STOP.clock,
    );
    tick.closedGames++;
    return 1;
  },
);

/** The follow-up of the tick writes the rows. */
export const FINISH_SETTLEMENTS: TickWork = {
  isDue: ({ settlements, freezes }) => !settlements.isEmpty && !freezes.hasTask("settlements"),
};

export const DROP_OLD_KEYS: TickWork = {
  isDue: ({ requests, freezes }, at) => requests.dropDue(at) && !freezes.hasTask("keys"),
  run(state, tick) {
    if (tick.mayDropKeys)
      tick.droppedRequests = doTask(state, "keys", () => state.requests.drop(state.at)) ?? 0;
  },
};
