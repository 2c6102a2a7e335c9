// Small numbers that stand for words in columns and on disk. Append only: a number is never given another meaning.

import { type Layout, oneOf } from "./bytes/layout.ts";
import type { BetStatus, TransactionCause } from "../views.ts";
import type { RejectionCode } from "./rejections.ts";
import type { AcceptPolicy } from "./values.ts";

/**
 * Causes of ledger rows. `settled` marks a user who only lost: no money moved, but the open stake did. `saleUndone` takes
 * the price of a sale back, and opens its bet's stake again.
 */
export type LedgerCause =
  | TransactionCause
  | "settled"
  | "chargeback"
  | "allowance"
  | "saleUndone"
  | "seasonStart"
  | "seasonOffset"
  | "credit"
  | "creditReversal"
  | keyof typeof SUBSIDY_CAUSES
  | keyof typeof MULTIPLE_CAUSES;

/** A row of a multiple has its id as the reference. `opens` says whether it adds the cost to the open stake, or takes it out. */
const MULTIPLE_CAUSES = {
  multipleStake: { shown: "stake", opens: 1 },
  multiplePayout: { shown: "payout", opens: -1 },
  multipleRefund: { shown: "refund", opens: -1 },
  multipleAdjustment: { shown: "adjustment", opens: 0 },
  multipleOpenAgain: { shown: "adjustment", opens: 1 },
  multipleEndedAgain: { shown: "adjustment", opens: -1 },
} as const;

/** A row of a subsidy has its game as the reference. Statements show it with this cause. */
const SUBSIDY_CAUSES = {
  subsidy: "stake",
  subsidyReturn: "payout",
  subsidyCorrection: "adjustment",
} as const;

export const LEDGER_CAUSES = [
  "welcome",
  "deposit",
  "withdrawal",
  "stake",
  "payout",
  "refund",
  "adjustment",
  "settled",
  "multipleStake",
  "multiplePayout",
  "multipleRefund",
  "multipleAdjustment",
  "multipleOpenAgain",
  "multipleEndedAgain",
  "chargeback",
  "allowance",
  "saleUndone",
  "seasonStart",
  "seasonOffset",
  "credit",
  "creditReversal",
  "subsidy",
  "subsidyReturn",
  "subsidyCorrection",
] as const satisfies readonly LedgerCause[];

export const CAUSE: Readonly<Record<LedgerCause, number>> = numbered(LEDGER_CAUSES);

type MultipleCause = { readonly shown: TransactionCause; readonly opens: number };
const MULTIPLE_CAUSE_BY_CODE = LEDGER_CAUSES.map(
  (name) => (MULTIPLE_CAUSES as Partial<Record<LedgerCause, MultipleCause>>)[name],
);

/** Undefined for the cause of a row that is not about a multiple. */
export function multipleCauseOf(cause: number): MultipleCause | undefined {
  return MULTIPLE_CAUSE_BY_CODE[cause];
}

/** Whether the reference of a row with this cause is a payment. It is 0 where a customer moved the money themselves. */
export function refersToPayment(cause: number): boolean {
  return cause === CAUSE.deposit || cause === CAUSE.withdrawal || cause === CAUSE.chargeback;
}

export function refersToSubsidy(cause: number): boolean {
  return cause >= CAUSE.subsidy && cause <= CAUSE.subsidyCorrection;
}

/** The cause that statements name. Programs know these seven, so each later cause is shown as one of them. */
export function shownCauseOf(cause: number): TransactionCause {
  if (cause === CAUSE.chargeback) return "deposit";
  if (refersToSubsidy(cause)) return SUBSIDY_CAUSES[LEDGER_CAUSES[cause] as keyof typeof SUBSIDY_CAUSES];
  if (cause === CAUSE.allowance || cause === CAUSE.seasonStart || cause === CAUSE.seasonOffset)
    return "welcome";
  if (cause === CAUSE.saleUndone || cause === CAUSE.credit || cause === CAUSE.creditReversal)
    return "adjustment";
  return multipleCauseOf(cause)?.shown ?? (LEDGER_CAUSES[cause] as TransactionCause);
}

/** Whether statements show a ledger row. A loss has a row too, but it moves no money. */
export function isPosted({ cause, amount }: { readonly cause: number; readonly amount: number }): boolean {
  return cause !== CAUSE.settled && (amount !== 0 || multipleCauseOf(cause) === undefined);
}

export const BET_STATUSES = [
  "open",
  "won",
  "lost",
  "void",
  "cashedOut",
] as const satisfies readonly BetStatus[];

export const BET: Readonly<Record<BetStatus, number>> = numbered(BET_STATUSES);

/** The type byte of a bet: its place in `COMMAND_LIST`. */
export const PLACE_BET = 5;

export const POLICIES: readonly AcceptPolicy[] = ["exact", "better", "any"];

export const acceptPolicy: Layout<AcceptPolicy> = oneOf(POLICIES, { exact: 1, better: 1, any: 1 });

/** Says whether a customer who saw these odds, or this price, takes the current ones. */
export function isAccepted(policy: AcceptPolicy, seen: number, current: number): boolean {
  return policy === "any" || current === seen || (policy === "better" && current > seen);
}

/** The results of requests, in the order of their codes. So 0 stands for "accepted". */
export const REQUEST_RESULTS = [
  "accepted",
  "idempotency_conflict",
  "game_not_found",
  "unknown_outcome",
  "betting_closed",
  "excluded",
  "outcome_not_offered",
  "invalid_odds",
  "odds_changed",
  "stake_too_small",
  "stake_above_cap",
  "limit_reached",
  "insufficient_balance",
  "wrong_status",
  "already_settled",
  "preview_stale",
  "house_underfunded",
  "invalid_request",
  "drawn_game",
  "unknown_seed",
  "reveal_too_late",
  "bet_not_found",
  "margin_exceeded",
  "outcome_withdrawn",
  "bet_closed",
  "no_cash_out",
  "price_changed",
  "book_version",
  "fixture_not_found",
  "prices_changed",
  "waiting",
  "archived",
  "not_combinable",
  "prices_out_of_date",
  "taken_over",
  "too_many_waiting",
  "not_verified",
  "payments_off",
  "payment_not_found",
  "payment_closed",
  "reference_used",
  "too_many_payments",
  "no_allowance",
  "allowance_not_due",
  "payment_claimed",
  "payouts_held",
  "customer_in_debt",
  "not_play_money",
  "bets_open",
  "season_changing",
  "set_aside",
  "frozen",
  "part_not_offered",
  "result_not_overdue",
  "picks_not_open",
  "pick_too_late",
  "joker_locked",
  "review_required",
  "review_changed",
  "given_up",
  "request_gone",
  "request_outdated",
  "request_replaced",
  "request_done",
  "request_refused",
  "user_blocked",
  "account_not_empty",
] as const satisfies readonly ("accepted" | "waiting" | RejectionCode)[];

export const RESULT: Readonly<Record<"accepted" | "waiting" | RejectionCode, number>> =
  numbered(REQUEST_RESULTS);

/** Words to their positions. The types above make the compiler complain about a word that is missing. */
export function numbered<Word extends string>(words: readonly Word[]): Record<Word, number> {
  const numbers: Partial<Record<Word, number>> = {};
  words.forEach((word, position) => {
    numbers[word] = position;
  });
  return numbers as Record<Word, number>;
}
