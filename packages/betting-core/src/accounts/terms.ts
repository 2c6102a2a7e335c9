// What the house allows one customer: the largest stake, and the share of an outcome's cap.

import type { CustomerTerms, SetTerms } from "../commands.ts";
import type { Outcome } from "../outcomes.ts";
import { present } from "../present.ts";
import { isIntegerIn } from "../pricing/parameters.ts";
import { invalid, rejected } from "../rejected.ts";
import type { BookState } from "../state/book-state.ts";
import { AMOUNT_MAX, BASIS_POINTS } from "../units.ts";

export function setTerms(state: BookState, command: SetTerms): Outcome<"setTerms"> {
  const { actor, userId, reason, stakeMax = 0, shareBp = 0 } = command;
  const account = state.accounts.find(userId);
  if (account === 0) return rejected(invalid("userId", "has no account"));
  if (!isIntegerIn(stakeMax, 0, AMOUNT_MAX))
    return rejected(invalid("stakeMax", `must be 0 to ${AMOUNT_MAX}`));
  if (!isIntegerIn(shareBp, 0, BASIS_POINTS))
    return rejected(invalid("shareBp", `must be 0 to ${BASIS_POINTS}`));
  const before = state.terms.get(account) ?? {};
  const terms = termsIn(command);
  const changed = before.stakeMax !== terms.stakeMax || before.shareBp !== terms.shareBp;
  if (changed) {
    state.terms.put(account, terms);
    state.note("setTerms", { actor, userId, reason, before: { ...before }, after: { ...terms } });
    state.reference = 1;
  }
  return { status: "accepted", type: "setTerms", terms, changed };
}

export function termsIn({ stakeMax, shareBp }: SetTerms): CustomerTerms {
  return { ...present("stakeMax", stakeMax), ...present("shareBp", shareBp) };
}

/** How much of an outcome's cap one bet of this account may take. */
export function capFor(state: BookState, account: number, cap: number): number {
  const terms = state.terms.get(account);
  const shareBp = terms?.shareBp ?? state.rules?.shareBp ?? BASIS_POINTS;
  const share = shareBp === BASIS_POINTS ? cap : Math.floor((cap * shareBp) / BASIS_POINTS);
  return terms?.stakeMax === undefined ? share : Math.min(terms.stakeMax, share);
}
