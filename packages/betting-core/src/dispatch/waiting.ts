// Requests that wait in play: the answer while they wait, and their decision by a tick.

import { decideWaitingSale, waitingSaleView } from "../features/bets/request-cash-out.ts";
import { decideWaitingBet, waitingBetView } from "../features/bets/waiting-bets.ts";
import { decideWaitingMultiple } from "../features/multiples/waiting-multiples.ts";
import type { Outcome } from "../outcomes.ts";
import type { BookState } from "../state/book-state.ts";
import type { WaitingRecord } from "../state/tables/waiting-table.ts";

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

/** Decides the requests whose time has come, in the order of their arrival. */
export function decideWaiting(state: BookState): void {
  for (const record of state.waiting.takeDue(state.at, DECIDED_PER_TICK_MAX)) {
    if (record.type === undefined) decideWaitingBet(state, record);
    else if (record.type === "placeMultiple") decideWaitingMultiple(state, record);
    else decideWaitingSale(state, record);
  }
}
