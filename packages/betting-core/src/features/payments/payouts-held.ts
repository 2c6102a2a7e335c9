import type { BookState } from "../../all-features/book-state.ts";

/** A restored book may have forgotten payouts. So it starts none until it has been compared with the provider. */
export function arePayoutsHeld({ bookNames, payments, rules }: BookState): boolean {
  return bookNames.isUncompared && (rules?.payments === "cashier" || payments.waitingSums.withdrawal > 0);
}
