// The one place that decides whether a payout may start. Lists, the socket, claims and entered withdrawals all ask here.
import type { PaymentView } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import { rejectionProblem } from "../../contract/rejection-problem.ts";
import { unacceptedFences } from "../../replication/log/fenced-nodes.ts";
import { accountsRecordOf } from "../../security/accounts-witness.ts";
import type { Services } from "../../services.ts";

export interface PayoutHold {
  /** With `rest`, nothing is wrong: an idle node has let its lease lapse. */
  readonly cause: "restore" | "store" | "rest" | "freeze" | "rollback";
  /** Why withdrawals wait, and what ends that. */
  readonly detail: string;
}

const FROZEN = "All payouts have stopped, because the book has a fault. `quorumbook check` says which.";

type Sources = Pick<
  Services,
  "log" | "machine" | "isNamed" | "succession" | "storeHold" | "moneyFault" | "clusterId" | "peerReports"
>;

export function payoutHold(sources: Sources): PayoutHold | undefined {
  const { machine, isNamed, succession, storeHold, moneyFault } = sources;
  const { book } = machine;
  if (book.holdsPayouts || !isNamed())
    return { cause: "restore", detail: rejectionProblem({ code: "payouts_held" }).detail };
  if (moneyFault() !== undefined || book.isPayoutFrozen()) return { cause: "freeze", detail: FROZEN };
  const rollback = rollbackHold(sources);
  if (rollback !== undefined) return { cause: "rollback", detail: rollback };
  const detail = book.rules().payments === "cashier" ? storeHold() : undefined;
  return detail === undefined ? undefined : { cause: succession.isResting ? "rest" : "store", detail };
}

/** Lost entries may have paid a withdrawal, and lost changes to the accounts may have redirected one. */
function rollbackHold(sources: Sources): string | undefined {
  const because = (reason: string): string =>
    `Payouts wait, because ${reason}. \`quorumbook check\` says what to do.`;
  if (accountsRecordOf(sources.machine.book, sources.clusterId)?.loss !== undefined)
    return because("the user database was reverted");
  return unacceptedFences(sources).length > 0
    ? because("a node has entries that this book lacks")
    : undefined;
}

/** Says why withdrawals wait, in an answer that offers none. */
export function reportedHold(services: Sources): string | null {
  const hold = payoutHold(services);
  return hold === undefined || hold.cause === "rest" ? null : hold.detail;
}

export function isWaitingWithdrawal({ kind, state }: PaymentView): boolean {
  return kind === "withdrawal" && state === "requested";
}

/** Whether a cashier that sees this payment could send money. Only that is worth a read of the store. */
export function needsLease(payment: PaymentView): boolean {
  return isWaitingWithdrawal(payment) && payment.claim?.reference === undefined;
}

/** Only a book with a cashier needs the lease. */
export async function renewLease({ machine, succession }: Sources): Promise<void> {
  if (machine.book.rules().payments === "cashier") await succession.renewLease();
}

/** @throws ProblemError `payouts_held` */
export async function requireNoHold(services: Sources): Promise<void> {
  await renewLease(services);
  const hold = payoutHold(services);
  if (hold !== undefined) throw new ProblemError({ code: "payouts_held", detail: hold.detail });
}

/**
 * A cashier that knows nothing of claims pays every waiting withdrawal that it sees. So its key sees one only while that is
 * safe. A cashier that claims reads `GET /api/admin/payouts`.
 */
export function isHiddenFromCashiers(services: Sources, payment: PaymentView): boolean {
  if (!isWaitingWithdrawal(payment)) return false;
  return !isForAnyCashier(services, payment) || payoutHold(services) !== undefined;
}

/** Whether only the hold decides if a cashier's key sees this payment. */
export function isForAnyCashier({ machine: { book } }: Sources, payment: PaymentView): boolean {
  const { id, userId, claim, underReview } = payment;
  if (!isWaitingWithdrawal(payment) || underReview) return false;
  const isByClaim = claim !== undefined || book.rules().payoutsByClaim === true;
  return !isByClaim && !book.isPayoutFrozen(id) && !book.reviews.holdsPayoutsOf(userId);
}
