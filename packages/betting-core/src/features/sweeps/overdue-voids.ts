// Voids that log time makes due.

import type { Tick, TickWork } from "../../kernel/apply/expire.ts";
import { nextDue, type RowKind, workOnNextDue } from "../../kernel/apply/failed-work.ts";
import type { Deadlines } from "../../kernel/games/deadlines.ts";
import type { KernelState } from "../../kernel/state.ts";

/** Work that voids what is overdue. A tick voids one game or fixture, and another one is due at the next tick. */
export function voiding<State extends KernelState>(
  deadlinesOf: (state: State) => Deadlines,
  kind: RowKind,
  makeVoid: (state: State, id: number, tick: Tick) => void,
): TickWork<State> {
  return {
    isDue: (state, at) => nextDue(state, deadlinesOf(state), kind, at) !== 0,
    run(state, tick) {
      tick.mayVoid &&= !workOnNextDue(state, deadlinesOf(state), kind, (id) => makeVoid(state, id, tick));
    },
  };
}
