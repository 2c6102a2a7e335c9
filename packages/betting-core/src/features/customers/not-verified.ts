// A book may serve only customers whose identity the operator has checked.

import type { RejectionOf } from "../../kernel/base/rejections.ts";
import type { BookState } from "../../all-features/book-state.ts";

export function notVerified(
  { rules, terms }: BookState,
  account: number,
): RejectionOf<"not_verified"> | undefined {
  return rules?.verifiedOnly === true && terms.get(account)?.verified !== true
    ? { code: "not_verified" }
    : undefined;
}
