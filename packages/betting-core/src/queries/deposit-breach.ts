// Which rule a deposit would break if it were credited now. The book credits it all the same, and marks it to be paid back.

import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import type { PaymentView } from "../features/payments/payment-view.ts";
import { depositRefusal } from "../kernel/accounts/deposit.ts";

export function breachOfDeposit(book: Book, deposit: PaymentView, amount: number): PaymentView["breach"] {
  const state = stateOf.get(book)!;
  const own = deposit.state === "requested" ? deposit.amount : 0;
  const code = depositRefusal(state, state.accounts.find(deposit.userId), amount, own)?.code;
  return code === "excluded" || code === "not_verified" || code === "limit_reached" ? code : undefined;
}
