// The house's cut of a cash-out.

import type { BookState } from "../../all-features/book-state.ts";
import { added, number } from "../../kernel/base/bytes/layout.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { rangeFault, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithCashOutRules {
  /** What the house takes off the worth of a bet that it buys back, in basis points; from version 4 on. */
  readonly saleCutBp?: number;
}

const SALE_CUT_BP_MAX = 5_000;
const SALE_CUT_BP = 400;

/** What the house takes off the worth of a bet that it buys back, in basis points. */
export function saleCutOf({ rules }: BookState): number {
  return rules?.saleCutBp ?? SALE_CUT_BP;
}

export const saleCutBp: Rule<number> = {
  layout: added(SINCE.salesByWorth, number),
  fault: (cut) => rangeFault("saleCutBp", cut, 0, SALE_CUT_BP_MAX),
};
