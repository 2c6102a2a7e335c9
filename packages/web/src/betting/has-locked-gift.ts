import type { Balance } from "@quorumbook/client";

/** A bet that waits in play also lowers what can be withdrawn, so a book that gives no gift never blames one. */
export function hasLockedGift(
  { balance, withdrawable = balance, disputed = 0, heldGains, pending }: Balance,
  gift: number | undefined,
): boolean {
  return gift !== 0 && withdrawable + disputed + (heldGains?.amount ?? 0) + (pending?.amount ?? 0) < balance;
}
