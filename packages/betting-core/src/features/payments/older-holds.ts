// Before version 10, a server held a withdrawal by claiming it as a person. The step to version 10 stores these as holds, and
// frees no money: a person's claim that names no holder may be one of them, so an admin must release it too. A hold that
// an admin has released stays released.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { causeOfHolder } from "./claim-holders.ts";
import { hasHadHold, type HoldCause, newHold } from "./holds.ts";
import { type Claim, lastStepOf, type PaymentRecord } from "./payments-table.ts";
import { doubtAbout } from "./unearned-money.ts";

/** @param before the version that the book had */
export function convertHolds(state: BookState, before: number): void {
  if (before >= SINCE.holds || state.version < SINCE.holds) return;
  const { payments } = state;
  // This comes first, because a paid withdrawal's release also clears its customer's play money.
  for (const [id, causes] of pastCauses(state)) {
    const payment = payments.inMemory(id);
    if (payment === undefined) continue;
    const standing = lastStepOf(payment).state === "requested" ? causeOfClaim(payment.claim) : undefined;
    const holds = [...causes]
      .filter((cause) => cause !== standing)
      .map((cause) => ({ ...newHold(state, cause), isReleased: true as const }));
    if (holds.length > 0) payments.put(id, { ...payment, holds });
  }
  for (const id of payments.waiting()) {
    const { claim, ...unclaimed } = payments.inMemory(id) as PaymentRecord;
    if (unclaimed.kind !== "withdrawal") continue;
    const placed = causeOfClaim(claim);
    // Whoever has claimed it has had leave already.
    if (placed === undefined && (claim?.by ?? "restore") !== "restore") continue;
    const causes = new Set([placed ?? [], doubtAbout(state, unclaimed, 0) ?? []].flat());
    const added = [...causes].filter((cause) => !hasHadHold(unclaimed, cause));
    const holds = [...(unclaimed.holds ?? []), ...added.map((cause) => newHold(state, cause))];
    if (added.length > 0)
      payments.put(id, { ...unclaimed, ...(claim?.by === "restore" && { claim }), holds });
  }
}

/** By payment, the holds that it has had. `apply` reads no file, so this misses those whose audit row is archived. */
function pastCauses({ audit }: BookState): Map<number, Set<HoldCause>> {
  const past = new Map<number, Set<HoldCause>>();
  for (let row = audit.floor + 1; row <= audit.count; row++) {
    const { action, actor, after } = audit.get(row);
    const [id, cause] = [after?.["paymentId"], action === "claimPayment" ? causeOfHolder(actor) : undefined];
    if (cause !== undefined && typeof id === "number")
      past.set(id, (past.get(id) ?? new Set<HoldCause>()).add(cause));
  }
  return past;
}

function causeOfClaim(claim: Claim | undefined): HoldCause | undefined {
  if (claim?.by !== "person" || claim.reference !== undefined) return undefined;
  return claim.holder === undefined ? "upgrade" : causeOfHolder(claim.holder);
}
