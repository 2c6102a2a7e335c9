// The decisions that customers have waited for, as the audit log records them.

import type { BookState } from "../../all-features/book-state.ts";
import type { AuditView } from "../../all-features/declared.ts";
import type { UnixMillis, UserId } from "../../kernel/base/units.ts";

const DECISIONS_MAX = 100;

/** Staff or a cashier program have decided on a customer's verification or withdrawal. */
export interface DecisionView {
  /** The number of its row in the audit log. */
  readonly id: number;
  readonly at: UnixMillis;
  readonly userId: UserId;
  readonly kind: "verified" | "notVerified" | "withdrawalPaid" | "withdrawalFailed";
  readonly amount?: number;
}

export function decisionsOf({ archive, audit }: BookState, since: number, afterId: number): DecisionView[] {
  // No file is read that is too old to matter, or deleted.
  const old = archive.segments.findLast(({ at, number }) => at < since || number <= archive.forgotten);
  let first = audit.count + 1;
  while (first - 1 > Math.max(old?.audit ?? 0, afterId) && audit.get(first - 1).at >= since) first--;
  const found: DecisionView[] = [];
  for (let id = first; id <= audit.count && found.length < DECISIONS_MAX; id++) {
    const row = audit.get(id);
    const decision = decisionIn(row);
    if (decision && row.userId !== undefined) found.push({ id, at: row.at, userId: row.userId, ...decision });
  }
  return found;
}

function decisionIn({ action, before, after }: AuditView): Pick<DecisionView, "kind" | "amount"> | undefined {
  if (action === "setTerms" && after?.["verified"] !== before?.["verified"])
    return { kind: after?.["verified"] === "true" ? "verified" : "notVerified" };
  // A withdrawal without an earlier state was entered from a statement, so nobody waits for it.
  if (after?.["kind"] !== "withdrawal" || before?.["state"] === undefined) return undefined;
  const amount = Number(after["amount"]);
  if (after["state"] === "confirmed") return { kind: "withdrawalPaid", amount };
  return after["state"] === "failed" ? { kind: "withdrawalFailed", amount } : undefined;
}
