// Requests that wait in play: the answer while they wait, and their decision by a tick.

import { decideWaitingSale, waitingSaleView } from "../features/bets/request-cash-out.ts";
import { decideWaitingBet, waitingBetView } from "../features/bets/waiting-bets.ts";
import { decideWaitingMultiple } from "../features/multiples/waiting-multiples.ts";
import type { Outcome } from "../outcomes.ts";
import type { BookState } from "../state/book-state.ts";
import type { WaitingRecord } from "../state/tables/waiting-table.ts";
import { subjectOfRow, workOn } from "../features/freezes/failed-work.ts";
import type { FrozenSubject } from "../features/freezes/freezes-table.ts";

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
  const isFrozen = (record: WaitingRecord): boolean => isWaitingFrozen(state, record);
  for (const record of state.waiting.takeDue(state.at, DECIDED_PER_TICK_MAX, isFrozen)) {
    workOn(state, subjectOfWaiting(state, record), () => {
      if (record.type === undefined) decideWaitingBet(state, record);
      else if (record.type === "placeMultiple") decideWaitingMultiple(state, record);
      else decideWaitingSale(state, record);
    });
  }
}

export function isWaitingDue(state: BookState, at: number): boolean {
  const { freezes, waiting } = state;
  if (!waiting.hasDue(at)) return false;
  return (
    freezes.isEmpty || [...waiting.all()].some((each) => each.decideAt <= at && !isWaitingFrozen(state, each))
  );
}

/** A frozen request keeps waiting, and is refused after the release. */
export function isWaitingFrozen(state: BookState, record: WaitingRecord): boolean {
  const { freezes } = state;
  if (freezes.isEmpty) return false;
  return (
    freezes.stopsBets || freezes.has(subjectOfWaiting(state, record)) || freezes.has(ownerOf(state, record))
  );
}

function subjectOfWaiting(state: BookState, record: WaitingRecord): FrozenSubject {
  return record.type === "placeMultiple"
    ? ownerOf(state, record)
    : subjectOfRow(state, "game", record.gameId);
}

function ownerOf({ accounts }: BookState, { account }: WaitingRecord): FrozenSubject {
  return { kind: "account", userId: accounts.nameOf(account) };
}
