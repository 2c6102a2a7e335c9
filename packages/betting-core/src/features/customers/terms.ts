// What the house allows one customer: the largest stake, and the share of an outcome's cap.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import { type MinorUnits, trusted } from "../../kernel/base/units.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";

/** What the house allows one customer. */
export interface CustomerTerms {
  /** The largest stake of one bet, and under the rule `risk` of all bets on one match; 0 stops all bets. */
  readonly stakeMax?: MinorUnits;
  /** Replaces `shareBp` of the rules. Under the rule `risk`, it is also the customer's share of `personMax` and `dayMax`. */
  readonly shareBp?: number;
  /** Whether the operator has checked who the customer is. The rule `verifiedOnly` asks for it. */
  readonly verified?: boolean;
}

/** Rows are accounts; most have none. */
export const TERMS: TableDeclaration = { tag: 28, section: 11, digestPart: "accounts", isPacked: true };

/** The terms that hold for an account's bets. Under the rule `risk`, they are the strictest of all its person's accounts. */
export function termsOfPerson(
  state: BookState,
  account: number,
): Omit<CustomerTerms, "verified"> | undefined {
  const { rules, persons, terms } = state;
  const accounts = rules?.risk === undefined ? undefined : persons.get(account)?.accounts;
  return accounts === undefined ? terms.get(account) : lowestTerms(state, accounts);
}

function lowestTerms({ terms }: BookState, accounts: readonly number[]): Omit<CustomerTerms, "verified"> {
  const lowest = (field: "stakeMax" | "shareBp"): MinorUnits | undefined => {
    const values = accounts.flatMap((each) => terms.get(each)?.[field] ?? []);
    return values.length === 0 ? undefined : trusted(Math.min(...values));
  };
  return { ...present("stakeMax", lowest("stakeMax")), ...present("shareBp", lowest("shareBp")) };
}
