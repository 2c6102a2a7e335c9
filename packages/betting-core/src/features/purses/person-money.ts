// Under the rule `risk`, a person's accounts answer for each other's debts, and the person keeps one welcome gift.

import type { BookState } from "../../all-features/book-state.ts";
import { welcomeOf } from "../../kernel/accounts/open-account.ts";

/** The balances of the account's person, less all their gifts but one. Without the rule or other accounts it has no bound. */
export function moneyOfPerson(state: BookState, account: number): number {
  const accounts = state.rules?.risk === undefined ? [] : state.persons.accountsOf(account);
  if (accounts.length < 2) return Number.POSITIVE_INFINITY;
  const gifts = accounts.map((each) => welcomeOf(state, each).gift);
  return accounts.reduce(
    (sum, each, place) => sum + state.balanceOf(each) - gifts[place]!,
    Math.max(...gifts),
  );
}
