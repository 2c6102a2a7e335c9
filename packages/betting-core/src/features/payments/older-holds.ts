// Before version 10, a server held a withdrawal by claiming it as a person. The step to version 10 stores these as holds, and
// frees no money: a person's claim that names no holder may be one of them, so an admin must release it too.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { causeOfHolder } from "./claim-holders.ts";
import { type HoldCause, newHold } from "./holds.ts";
import type { Claim, PaymentRecord } from "./payments-table.ts";
import { doubtAbout } from "./unearned-money.ts";

/** @param before the version that the book had */
export function convertHolds(state: BookState, before: number): void {
  if (before >= SINCE.holds || state.version < SINCE.holds) return;
  const { payments } = state;
  for (const id of payments.waiting()) {
    const { claim, ...unclaimed } = payments.inMemory(id) as PaymentRecord;
    if (unclaimed.kind !== "withdrawal") continue;
    const placed = causeOfClaim(claim);
    // Whoever has claimed it has had leave already.
    if (placed === undefined && (claim?.by ?? "restore") !== "restore") continue;
    const causes = new Set([placed ?? [], doubtAbout(state, unclaimed, 0) ?? []].flat());
    const holds = [...causes].map((cause) => newHold(state, cause));
    if (holds.length > 0)
      payments.put(id, { ...unclaimed, ...(claim?.by === "restore" && { claim }), holds });
  }
}

function causeOfClaim(claim: Claim | undefined): HoldCause | undefined {
  if (claim?.by !== "person" || claim.reference !== undefined) return undefined;
  return claim.holder === undefined ? "upgrade" : causeOfHolder(claim.holder);
}
