// What the playground needs of the book, besides a plain start and an admin at this machine.
import type { Rules } from "@quorumbook/client";

/** Whether the book has only ever had play money: customers credit themselves, or in a room or a club nobody pays at all. */
export function hasPlayMoney(
  { payments = "self", hadCashier }: Pick<Rules, "payments" | "hadCashier">,
  isRoomOrClub = false,
): boolean {
  return payments === (isRoomOrClub ? "none" : "self") && hadCashier !== true;
}
