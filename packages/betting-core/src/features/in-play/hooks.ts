// Where requests that wait meet the kernel.

import type { BookState } from "../../all-features/book-state.ts";
import type { BalanceHold } from "../../kernel/hooks.ts";

export const WAITING_STAKES: BalanceHold<BookState> = {
  shownAs: "held",
  amountOf: ({ waiting }, account) => waiting.heldBy(account),
};

export function reservedForWaiting({ waiting }: BookState): number {
  return waiting.reserved;
}
