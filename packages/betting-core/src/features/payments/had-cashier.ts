// A book that has had a cashier may hold real money, whatever its rules say today.

import type { BookState } from "../../all-features/book-state.ts";
import type { Rules } from "../../all-features/rules.ts";
import { SINCE } from "../../kernel/base/versions.ts";

/** A book that left its cashier before version 6 is known only by its payments. */
export function hadCashier({ rules, payments, formerCashier }: BookState): boolean {
  return rules?.payments === "cashier" || payments.count > 0 || formerCashier.get(1) !== undefined;
}

/** Call it when the rules change. */
export function rememberCashier(state: BookState, before: Rules, after: Rules): void {
  if (state.version >= SINCE.houseDraws && before.payments === "cashier" && after.payments !== "cashier")
    state.formerCashier.put(1, { until: state.at });
}
