// The refusal of a rejection that comes too late.
import type { PaymentView } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import { rejectionProblem } from "../../contract/rejection-problem.ts";

export function paidAlready({ id, kind, reference }: PaymentView): ProblemError {
  const problem = rejectionProblem({ code: "payment_closed", paymentState: "confirmed" });
  const detail = `Withdrawal ${id} is paid already, with the reference ${reference}. If the bank has returned it, give it back with: quorumbook payment fail ${id} --returned --reason TEXT`;
  return new ProblemError(kind === "withdrawal" ? { ...problem, detail } : problem);
}
