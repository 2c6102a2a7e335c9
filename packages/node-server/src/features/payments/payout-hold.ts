// The one place that decides whether a payout may start. Lists, the socket, claims and entered withdrawals all ask here.
import type { PaymentView } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import { rejectionProblem } from "../../http/rejection-problem.ts";
import type { Services } from "../../services.ts";

export interface PayoutHold {
  readonly cause: "restore" | "store" | "freeze";
  /** Why withdrawals wait, and what ends that. */
  readonly detail: string;
}

const FROZEN = "All payouts have stopped, because the book has a fault. `quorumbook check` says which.";

type Sources = Pick<Services, "machine" | "isNamed" | "storeHold" | "moneyFault">;

export function payoutHold({
  machine: { book },
  isNamed,
  storeHold,
  moneyFault,
}: Sources): PayoutHold | undefined {
  if (book.holdsPayouts || !isNamed())
    return { cause: "restore", detail: rejectionProblem({ code: "payouts_held" }).detail };
  if (moneyFault() !== undefined || book.isPayoutFrozen()) return { cause: "freeze", detail: FROZEN };
  const detail = book.rules().payments === "cashier" ? storeHold() : undefined;
  return detail === undefined ? undefined : { cause: "store", detail };
}

/** @throws ProblemError `payouts_held` */
export function requireNoHold(services: Sources): void {
  const hold = payoutHold(services);
  if (hold !== undefined) throw new ProblemError({ code: "payouts_held", detail: hold.detail });
}

/**
 * A cashier that knows nothing of claims pays every waiting withdrawal that it sees. So its key sees one only while that is
 * safe. A cashier that claims reads `GET /api/admin/payouts`.
 */
export function isHiddenFromCashiers(services: Sources, { id, kind, state, claim }: PaymentView): boolean {
  if (kind !== "withdrawal" || state !== "requested") return false;
  const isByClaim = claim !== undefined || services.machine.book.rules().payoutsByClaim === true;
  return isByClaim || payoutHold(services) !== undefined || services.machine.book.isPayoutFrozen(id);
}
