// What the house allows one customer: the largest stake, and the share of an outcome's cap.

import type { BookState } from "../../state/book-state.ts";
import type { TableDeclaration } from "../../state/tables/record-table.ts";
import { BASIS_POINTS, type MinorUnits } from "../../base/units.ts";

/** What the house allows one customer. */
export interface CustomerTerms {
  /** The largest stake of one bet; 0 stops all bets. */
  readonly stakeMax?: MinorUnits;
  /** Replaces `shareBp` of the rules. */
  readonly shareBp?: number;
  /** Whether the operator has checked who the customer is. The rule `verifiedOnly` asks for it. */
  readonly verified?: boolean;
}

/** Rows are accounts; most have none. */
export const TERMS: TableDeclaration = { tag: 28, section: 11, digestPart: "accounts" };

/** How much of an outcome's cap one bet of this account may take. */
export function capFor(state: BookState, account: number, cap: number): number {
  const terms = state.terms.get(account);
  const shareBp = terms?.shareBp ?? state.rules?.shareBp ?? BASIS_POINTS;
  const share = shareBp === BASIS_POINTS ? cap : Math.floor((cap * shareBp) / BASIS_POINTS);
  return terms?.stakeMax === undefined ? share : Math.min(terms.stakeMax, share);
}
