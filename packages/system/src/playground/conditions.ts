// What the playground needs of the book, besides a plain start and an admin at this machine.
import type { Rules } from "@quorumbook/client";

/** Whether the book has only ever had play money: customers credit themselves, or in a room nobody pays at all. */
export function hasPlayMoney(
  { payments = "self", hadCashier }: Pick<Rules, "payments" | "hadCashier">,
  isRoom = false,
): boolean {
  return payments === (isRoom ? "none" : "self") && hadCashier !== true;
}
