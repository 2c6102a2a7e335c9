// How a row of the ledger counts. The console's reports, a month's close and `quorumbook report` all ask here.

import type { BookState } from "../../all-features/book-state.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import { CAUSE, LEDGER_CAUSES, type LedgerCause } from "../../kernel/base/codes.ts";
import { unlessDeleted } from "../changes/unless-deleted.ts";
import { openStakeChangeOf } from "../open-stake-change.ts";

/** A lost bet is a payout of nothing. A withdrawal counts when it leaves the balance, and again if it comes back. */
const LINE_OF = {
  deposit: "deposits",
  chargeback: "chargebacks",
  withdrawal: "withdrawals",
  stake: "stakes",
  multipleStake: "stakes",
  payout: "payouts",
  settled: "payouts",
  multiplePayout: "payouts",
  refund: "refunds",
  multipleRefund: "refunds",
  adjustment: "corrections",
  saleUndone: "corrections",
  multipleAdjustment: "corrections",
  multipleOpenAgain: "corrections",
  multipleEndedAgain: "corrections",
  welcome: "gifts",
  allowance: "gifts",
  seasonStart: "gifts",
  seasonOffset: "gifts",
  credit: "credits",
  creditReversal: "creditsReversed",
  subsidy: "stakes",
  subsidyReturn: "payouts",
  subsidyCorrection: "corrections",
} as const satisfies Record<LedgerCause, string>;

export type LedgerLine = (typeof LINE_OF)[LedgerCause] | "writeOffs";

export interface Movement {
  readonly line: LedgerLine;
  /** What the customer's balance, debt and open stake have gained. */
  readonly amount: number;
  readonly debt: number;
  readonly opened: number;
  /** What the house has won on a bet: the stake that has ended, less what was paid for it. */
  readonly result: number;
  /** An operator has deleted the row's bet, so `opened` and `result` are unknown, and 0. */
  readonly lacksBet: boolean;
}

export function movementOf(state: BookState, row: number, posting: Posting): Movement {
  const { amount, balance } = posting;
  const line = lineOf(state, row, posting);
  const debt = Math.min(0, balance - amount) - Math.min(0, balance);
  const opened = unlessDeleted(() => openStakeChangeOf(state, row, posting));
  const result = isBetting(line) && opened !== undefined ? 0 - opened - amount : 0;
  return { line, amount, debt, opened: opened ?? 0, result, lacksBet: opened === undefined };
}

export function isBetting(line: LedgerLine): boolean {
  return line === "stakes" || line === "payouts" || line === "refunds" || line === "corrections";
}

function lineOf({ departures, ledger }: BookState, row: number, posting: Posting): LedgerLine {
  const { cause, game, index, reference } = posting;
  if (cause === CAUSE.adjustment && game === 0) return "writeOffs";
  if (cause !== CAUSE.stake || !departures.indexOfGame(game).byReplacement.has(reference))
    return LINE_OF[LEDGER_CAUSES[cause]!];
  // A bet that staff place again at corrected odds is no new business. Its stake undoes the void of the first bet, which
  // was a correction if the game had its result. The next row then pays the new bet.
  const next = row < ledger.count ? ledger.postingOf(row + 1) : undefined;
  return next?.index === index && next.game === game && next.reference === reference
    ? "corrections"
    : "refunds";
}
