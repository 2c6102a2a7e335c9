// At version 9 a hold is a claim, and only the audit log says which holds a withdrawal has had. This file goes with the
// folder `version-9` of node-server.

import type { BookState } from "../all-features/book-state.ts";
import { causeOfHolder } from "../features/payments/claim-holders.ts";
import type { HoldCause } from "../features/payments/holds.ts";
import type { Claim, PaymentRecord } from "../features/payments/payments-table.ts";
import { countBefore } from "../features/reviews/reading.ts";
import { unlessUnreadable } from "./unless-unreadable.ts";

const REMEMBERED_MAX = 10_000;

export class PastHolds {
  readonly #state: BookState;
  /** For each payment, how far the audit log has been read, and the holds that it has had. */
  readonly #past = new Map<number, { row: number; readonly causes: Set<HoldCause> }>();

  constructor(state: BookState) {
    this.#state = state;
  }

  of(id: number, { steps: [request, decision] }: PaymentRecord): ReadonlySet<HoldCause> {
    const { audit } = this.#state;
    if (this.#past.size >= REMEMBERED_MAX) this.#past.clear();
    const isBefore = (row: number): boolean =>
      (unlessUnreadable(() => audit.get(row))?.index ?? 0) < request!.index;
    const past = this.#past.get(id) ?? { row: countBefore(audit.count, isBefore), causes: new Set() };
    this.#past.set(id, past);
    for (; past.row < audit.count; past.row++) {
      const row = unlessUnreadable(() => audit.get(past.row + 1));
      if (row === undefined || row.index > (decision?.index ?? Infinity)) break;
      const cause =
        row.action === "claimPayment" && row.after?.["paymentId"] === id && causeOfHolder(row.actor);
      if (cause) past.causes.add(cause);
    }
    return past.causes;
  }
}

/** Before version 9, only the audit log names the person behind a claim, and nothing names a key. It may read a file. */
export function holderOf({ audit }: BookState, paymentId: number, claim: Claim): string | undefined {
  if (claim.holder !== undefined || claim.by !== "person") return claim.holder;
  const floor = audit.floor < audit.count && audit.get(audit.floor + 1).at < claim.at ? audit.floor : 0;
  const before = floor + countBefore(audit.count - floor, (row) => audit.get(floor + row).at < claim.at);
  let holder: string | undefined;
  for (let row = before + 1; row <= audit.count && audit.get(row).at === claim.at; row++) {
    const { action, actor, after, before: ended } = audit.get(row);
    if (action === "releasePayment" && ended?.["paymentId"] === paymentId) holder = undefined;
    if (action === "claimPayment" && after?.["paymentId"] === paymentId) holder ??= actor;
  }
  return holder;
}
