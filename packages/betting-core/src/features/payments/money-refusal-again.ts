// Rebuilds the refusal of a payment for a repeat.

import type { BookState } from "../../all-features/book-state.ts";
import { tooLittleToWithdraw } from "../../kernel/accounts/withdraw.ts";
import type { Rejection, RejectionCode } from "../../kernel/base/rejections.ts";
import type { MinorUnits, UserId } from "../../kernel/base/units.ts";
import { excluded } from "../limits/breaks.ts";
import { depositLimitAgain } from "../limits/hooks.ts";

/** Rebuilds the details of a refused deposit or withdrawal for a repeat. */
export function moneyRefusalAgain(
  state: BookState,
  user: UserId,
  amount: MinorUnits,
  code: RejectionCode,
): Rejection | undefined {
  const account = state.accounts.find(user);
  if (code === "insufficient_balance") return tooLittleToWithdraw(state, account);
  if (code === "excluded") return excluded(state, account, state.at) ?? { code, excludedUntil: state.at };
  return code === "limit_reached" ? depositLimitAgain(state, account, amount) : undefined;
}
