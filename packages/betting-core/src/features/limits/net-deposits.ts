// What a customer has paid in, less what they have taken out, and when the book asks them to look at that and at their limits.

import { type MinorUnits, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import { DAY_MS } from "./limit-windows.ts";

export const NET_DEPOSITS: TableDeclaration = {
  tag: 112,
  section: 92,
  digestPart: "accounts",
  isPacked: true,
};

const PROMPT_EVERY_MS = 180 * DAY_MS;

/** Deposits less withdrawals and chargebacks. A withdrawal counts from its request on. */
export interface NetDeposits {
  readonly amount: MinorUnits;
  /** The time of the first payment that counts. A book counts from version 4 on. */
  readonly since: UnixMillis;
}

export interface NetDepositRow {
  readonly net: NetDeposits | null;
  /** When the customer last answered a prompt. */
  readonly at: UnixMillis | null;
}

/** @param amount what the account gains */
export function countPayment({ netDeposits, at }: BookState, account: number, amount: number): void {
  const { net = null, at: answeredAt = null } = netDeposits.get(account) ?? {};
  const sum = trusted<MinorUnits>((net?.amount ?? 0) + amount);
  netDeposits.put(account, { net: { amount: sum, since: net?.since ?? at }, at: answeredAt });
}

export function notePromptAnswered({ netDeposits, at }: BookState, account: number): void {
  netDeposits.put(account, { net: netDeposits.get(account)?.net ?? null, at });
}

/** What the rule `promptLimits` asks of the customer now. */
export function promptOf(
  state: BookState,
  account: number,
  now: number,
): "firstLimit" | "review" | undefined {
  if (state.rules?.promptLimits !== true) return undefined;
  const { net = null, at = null } = state.netDeposits.get(account) ?? {};
  if (net !== null) return now - Math.max(net.since, at ?? 0) >= PROMPT_EVERY_MS ? "review" : undefined;
  const hasLimit = Object.keys(state.accounts.limits.get(account)?.current.deposit ?? {}).length > 0;
  return hasLimit || at !== null ? undefined : "firstLimit";
}
