// The journal has both sides of each movement. Its entries come from the ledger, except that paying a withdrawal changes no
// balance, and so has no row there.

import type { BookState } from "../../all-features/book-state.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import { multipleCauseOf, refersToPayment } from "../../kernel/base/codes.ts";
import { ArchiveError } from "../../kernel/base/errors.ts";
import type { Movement } from "./movement.ts";
import { type Amounts, type CloseLine, noAmounts } from "./sheet.ts";

export interface JournalEntry extends Amounts {
  readonly index: number;
  readonly at: number;
  readonly line: CloseLine;
  readonly userId: string;
  readonly betId?: number;
  readonly multipleId?: number;
  readonly paymentId?: number;
}

/** @throws ArchiveError `ARCHIVE_FORGOTTEN` if the row's bet was deleted */
export function amountsOf(state: BookState, { cause, reference }: Posting, movement: Movement): Amounts {
  const { line, amount, opened, lacksBet } = movement;
  if (lacksBet) throw deleted(state);
  const amounts = noAmounts();
  amounts.balances = amount;
  amounts.openStakes = opened;
  // A withdrawal without a cashier has no payment, and is paid at once.
  if (line === "withdrawals" && reference !== 0) amounts.unpaidWithdrawals -= amount;
  else if (refersToPayment(cause)) amounts.bank = amount;
  else amounts.house -= amount + opened;
  return amounts;
}

export function entryOfRow(state: BookState, posting: Posting, movement: Movement): JournalEntry {
  const { account, at, cause, game, index, reference } = posting;
  return {
    index,
    at,
    line: movement.line,
    userId: state.accounts.nameOf(account),
    ...(game !== 0 && { betId: reference }),
    ...(multipleCauseOf(cause) !== undefined && { multipleId: reference }),
    ...(refersToPayment(cause) && reference !== 0 && { paymentId: reference }),
    ...amountsOf(state, posting, movement),
  };
}

/** A withdrawal has one entry once it is paid, and a second one if the bank returns it. */
export function entriesOfPayment({ accounts, payments }: BookState, paymentId: number): JournalEntry[] {
  const { account, kind, steps } = payments.get(paymentId)!;
  if (kind !== "withdrawal") return [];
  return steps.flatMap(({ state, amount, at, index }, place) => {
    const gain = amount * (Number(steps[place - 1]?.state === "confirmed") - Number(state === "confirmed"));
    if (gain === 0) return [];
    const amounts = { ...noAmounts(), unpaidWithdrawals: gain, bank: gain };
    return { index, at, line: "withdrawalsPaid", userId: accounts.nameOf(account), paymentId, ...amounts };
  });
}

export function deleted({ archive }: BookState): ArchiveError {
  return new ArchiveError("ARCHIVE_FORGOTTEN", archive.forgotten, 0, "was deleted, and the month needs it");
}
