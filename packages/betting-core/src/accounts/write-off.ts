// The house pays a customer's whole debt.

import type { WriteOff } from "../commands.ts";
import type { AcceptedOutcome, Outcome } from "../outcomes.ts";
import { invalid, rejected } from "../rejected.ts";
import { credit } from "../settlements/write-rows.ts";
import type { BookState } from "../state/book-state.ts";
import { CAUSE } from "../state/codes.ts";
import { trusted } from "../units.ts";

export function writeOff(state: BookState, { actor, userId, reason }: WriteOff): Outcome<"writeOff"> {
  const { accounts, counters } = state;
  const account = accounts.find(userId);
  if (account === 0) return rejected(invalid("userId", "has no account"));
  credit(state, account);
  const balance = accounts.balance.get(account);
  if (balance < 0) {
    const { house } = counters;
    state.post(account, CAUSE.adjustment, 0, -balance, 0);
    counters.house += balance;
    state.note("writeOff", {
      actor,
      userId,
      reason,
      before: { balance, house },
      after: { balance: 0, house: counters.house },
    });
    state.emitBalance(account, "adjustment");
    state.emitBook();
  }
  state.reference = accounts.lastPosting.get(account);
  return writtenOff(state, account, state.reference, state.index);
}

/** @param row the account's newest ledger row after the entry with that index */
export function writtenOff(
  { ledger }: BookState,
  account: number,
  row: number,
  index: number,
): AcceptedOutcome<"writeOff"> {
  const changed = ledger.isWrittenBy(row, index);
  return {
    status: "accepted",
    type: "writeOff",
    written: trusted(changed ? ledger.amountOf(row) : 0),
    balance: trusted(ledger.balanceAfter(account, row)),
    seq: trusted(row),
    changed,
  };
}
