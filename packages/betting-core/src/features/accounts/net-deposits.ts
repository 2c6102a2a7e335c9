// What a customer has paid in, less what they have taken out, and when the book asks them to look at that and at their limits.

import { type MinorUnits, trusted, type UnixMillis } from "../../base/units.ts";
import type { BookState } from "../../state/book-state.ts";
import type { TableDeclaration } from "../../state/tables/record-table.ts";
import { DAY_MS } from "./limit-windows.ts";

export const REVIEWS: TableDeclaration = { tag: 112, section: 92, digestPart: "accounts" };

const REVIEW_EVERY_MS = 180 * DAY_MS;

/** Deposits less withdrawals and chargebacks. A withdrawal counts from its request on. */
export interface NetDeposits {
  readonly amount: MinorUnits;
  /** The time of the first payment that counts. A book counts from version 4 on. */
  readonly since: UnixMillis;
}

export interface Review {
  readonly net: NetDeposits | null;
  /** When the customer last answered a prompt. */
  readonly at: UnixMillis | null;
}

/** @param amount what the account gains */
export function countPayment({ reviews, at }: BookState, account: number, amount: number): void {
  const { net = null, at: reviewedAt = null } = reviews.get(account) ?? {};
  const sum = trusted<MinorUnits>((net?.amount ?? 0) + amount);
  reviews.put(account, { net: { amount: sum, since: net?.since ?? at }, at: reviewedAt });
}

export function noteReview({ reviews, at }: BookState, account: number): void {
  reviews.put(account, { net: reviews.get(account)?.net ?? null, at });
}

/** What the rule `promptLimits` asks of the customer now. */
export function promptOf(
  state: BookState,
  account: number,
  now: number,
): "firstLimit" | "review" | undefined {
  if (state.rules?.promptLimits !== true) return undefined;
  const { net = null, at = null } = state.reviews.get(account) ?? {};
  if (net !== null) return now - Math.max(net.since, at ?? 0) >= REVIEW_EVERY_MS ? "review" : undefined;
  const hasLimit = Object.keys(state.accounts.limits.get(account)?.current.deposit ?? {}).length > 0;
  return hasLimit || at !== null ? undefined : "firstLimit";
}
