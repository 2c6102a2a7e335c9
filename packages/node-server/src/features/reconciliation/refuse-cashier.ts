// A cashier compares statements on ordinary days. Only admins decide that withdrawals go on after a restore.
import type { Book } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import type { Identity } from "../../security/identity.ts";

/** @throws ProblemError `forbidden` */
export function refuseCashierAfterRestore(book: Book, caller: Identity | null, body: object): void {
  if (caller?.role !== "cashier") return;
  if (!("accept" in body) && book.restores().at(-1)?.comparedAt !== null) return;
  const detail = "Only an admin can compare the book after a restore, or accept its differences.";
  throw new ProblemError({ code: "forbidden", detail, facts: { role: caller.role } });
}
