import type { BookState } from "../../all-features/book-state.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";

/** A restored book may have forgotten payouts. So it starts none until it has been compared with the provider. */
export function arePayoutsHeld({ bookNames, payments, rules }: BookState): boolean {
  return bookNames.isUncompared && (rules?.payments === "cashier" || payments.waitingSums.withdrawal > 0);
}

/** A site's restored book shows coins that have left it since. Their owner could lose them to a friend, who takes them out. */
export function refuseBetWhileHeld(state: BookState): Rejection | undefined {
  return state.rules?.site !== undefined && arePayoutsHeld(state) ? { code: "payouts_held" } : undefined;
}
