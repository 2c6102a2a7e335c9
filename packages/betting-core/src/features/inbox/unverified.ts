// The customers who wait to be verified.

import { trusted, type UnixMillis, type UserId } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { welcomeOf } from "../../kernel/accounts/open-account.ts";

/** A customer whom nobody has verified or declined. */
export interface UnverifiedView {
  readonly userId: UserId;
  readonly openedAt: UnixMillis;
}

/** The newest come first, because many people sign up and never send their documents. */
export function unverifiedOf(state: BookState, most: number, except?: ReadonlySet<string>): UnverifiedView[] {
  const { accounts, rules, terms } = state;
  const found: UnverifiedView[] = [];
  if (rules?.verifiedOnly !== true) return found;
  for (const account of terms.undecided(accounts.count)) {
    if (found.length >= most) break;
    const userId = accounts.nameOf(account);
    if (except?.has(userId) !== true) found.push({ userId, openedAt: trusted(welcomeOf(state, account).at) });
  }
  return found;
}
