// Gives a multiple another status or payout, and moves the difference. Results, sales and voids all come through here.

import { CAUSE } from "../../base/codes.ts";
import type { BalanceCause } from "../../events.ts";
import type { BookState } from "../../state/book-state.ts";
import type { MultipleRecord } from "./multiple-record.ts";
import { rowOf } from "./multiple-row.ts";

export interface Change extends Pick<MultipleRecord, "parts" | "status" | "payout"> {
  readonly isVoidedByHand?: true;
  /** What the customer may read about a correction. */
  readonly publicReason?: string | undefined;
}

/** A multiple shows its newest corrections. The statement has all of them. */
const CORRECTIONS_MAX = 20;

/** Writes one ledger row. The caller takes the result out of the fund. @returns what the owner gains */
export function changeMultiple(state: BookState, id: number, before: MultipleRecord, change: Change): number {
  const { account, cost } = before;
  const { parts, status, payout, isVoidedByHand = false, publicReason = null } = change;
  const { at } = state;
  const gain = payout - before.payout;
  const isFirstEnd = before.changedAt === null;
  const opens = Number(status === "open") - Number(before.status === "open");
  const cause: BalanceCause = isFirstEnd ? (status === "void" ? "refund" : "settlement") : "adjustment";
  const lastRow = state.post(account, ledgerCauseOf(cause, opens), id, gain, opens * cost);
  const isCorrection = isVoidedByHand || (!isFirstEnd && status !== "cashedOut");
  const corrections = isCorrection
    ? [...before.corrections, { at, amount: gain, reason: publicReason }].slice(-CORRECTIONS_MAX)
    : before.corrections;
  const record = rowOf({
    ...before,
    parts,
    lastRow,
    status,
    payout,
    changedAt: at,
    isVoidedByHand,
    corrections,
  });
  state.multiples.put(id, record);
  if (opens !== 0) state.multiplesIndex.countOpen(id, before, opens > 0 ? 1 : -1);
  if (status === "void" || before.status === "void") 
    state.limitUsage.noteReturned(account, before.firstRow, status === "void" ? before.cost : 0);
  state.events.push({
    type: "multipleSettled",
    userId: state.accounts.nameOf(account),
    multipleId: id,
    record,
  });
  state.emitBalance(account, cause);
  return gain;
}

function ledgerCauseOf(cause: BalanceCause, opens: number): number {
  if (cause !== "adjustment") return cause === "refund" ? CAUSE.multipleRefund : CAUSE.multiplePayout;
  if (opens === 0) return CAUSE.multipleAdjustment;
  return opens > 0 ? CAUSE.multipleOpenAgain : CAUSE.multipleEndedAgain;
}
