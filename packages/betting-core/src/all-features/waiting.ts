// Requests that wait in play: the answer while they wait, and their decision by a tick.

import { decideWaitingSale, waitingSaleView } from "../features/cash-outs/request-cash-out.ts";
import { isWaitingFrozen, subjectOfWaiting } from "../features/in-play/frozen-requests.ts";
import { decideWaitingBet, waitingBetView } from "../features/in-play/waiting-bets.ts";
import type { WaitingRecord } from "../features/in-play/waiting-table.ts";
import { decideWaitingMultiple } from "../features/multiples/waiting-multiples.ts";
import type { TickWork } from "../kernel/apply/expire.ts";
import { workOn } from "../kernel/apply/failed-work.ts";
import { SINCE } from "../kernel/base/versions.ts";
import type { BookState } from "./book-state.ts";
import type { Outcome } from "./outcomes.ts";

const DECIDED_PER_TICK_MAX = 256;

/** Makes the answer to a request that still waits. @param index the log index of the entry with that request */
export function waitingOutcome(state: BookState, index: number): Extract<Outcome, { status: "waiting" }> {
  const record = state.waiting.get(index) as WaitingRecord;
  if (record.type === undefined)
    return { status: "waiting", type: "placeBet", waiting: waitingBetView(record) };
  if (record.type === "placeMultiple")
    return { status: "waiting", type: record.type, waiting: { decideAt: record.decideAt } };
  return { status: "waiting", type: record.type, waiting: waitingSaleView(state, record) };
}

export const DECIDE_WAITING: TickWork<BookState> = {
  isDue: isWaitingDue,
  run(state, tick) {
    const departed = state.departures.count;
    decideWaiting(state);
    // A result pays every bet that stood when its entry began, so it must not share an entry with a sale.
    if (state.version >= SINCE.salesAndVoidsApart && state.departures.count > departed) tick.mayVoid = false;
  },
};

/** After a long outage the oldest keys may be those of bets that still wait. Without them a repeat would be a new bet. */
export const KEEP_WAITING_KEYS: TickWork<BookState> = {
  isDue: () => false,
  run(state, tick) {
    if (isWaitingDue(state, state.at)) tick.mayDropKeys = false;
  },
};

/** Decides the requests whose time has come, in the order of their arrival. */
function decideWaiting(state: BookState): void {
  const isFrozen = (record: WaitingRecord): boolean => isWaitingFrozen(state, record);
  for (const record of state.waiting.takeDue(state.at, DECIDED_PER_TICK_MAX, isFrozen)) {
    workOn(state, subjectOfWaiting(state, record), () => {
      if (record.type === undefined) decideWaitingBet(state, record);
      else if (record.type === "placeMultiple") decideWaitingMultiple(state, record);
      else decideWaitingSale(state, record);
    });
  }
}

function isWaitingDue(state: BookState, at: number): boolean {
  const { freezes, waiting } = state;
  if (!waiting.hasDue(at)) return false;
  return (
    freezes.isEmpty || [...waiting.all()].some((each) => each.decideAt <= at && !isWaitingFrozen(state, each))
  );
}
