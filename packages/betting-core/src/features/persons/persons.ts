// Persons and their breaks, as staff see them.

import { present } from "../../kernel/base/present.ts";
import type { UnixMillis, UserId } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { type BreakSource, breaksOn } from "../limits/breaks.ts";
import type { NetDeposits } from "../limits/net-deposits.ts";

/** A break that holds. */
export interface BreakView {
  /** The break was set on this account. */
  readonly userId: UserId;
  readonly by: BreakSource;
  /** A break from before version 4 has no known beginning. */
  readonly since?: UnixMillis;
  readonly until: UnixMillis;
  /** The break holds beyond `until`, until the customer confirms their return. */
  readonly waitsForReturn?: true;
}

/** The person behind an account. */
export interface PersonView {
  /** The person's other accounts, oldest first. */
  readonly accounts: readonly UserId[];
  /** The breaks of all the person's accounts. */
  readonly breaks: readonly BreakView[];
  /** Those of this account. They are absent before its first payment. */
  readonly netDeposits?: NetDeposits;
}

/** The queries about persons. */
export interface Persons {
  /** A user without an account has no other accounts and no breaks, which is no error. */
  of(id: UserId, now?: number): PersonView;
  /** All breaks that hold, by the age of their accounts. O(accounts), unless it is given a range of them, counted from 1. */
  breaks(now?: number, range?: { readonly first: number; readonly last: number }): Iterable<BreakView>;
}

export function personsOf(state: BookState): Persons {
  const { accounts } = state;
  const viewsOn = (account: number, now: number): BreakView[] =>
    breaksOn(state, account, Math.max(now, state.at)).map((each) => ({
      userId: accounts.nameOf(account),
      ...each,
    }));
  return {
    of(id, now = 0) {
      const account = accounts.find(id);
      const all = state.persons.accountsOf(account);
      return {
        accounts: all.filter((each) => each !== account).map((each) => accounts.nameOf(each)),
        breaks: all.flatMap((each) => viewsOn(each, now)),
        ...present("netDeposits", state.netDeposits.get(account)?.net ?? undefined),
      };
    },
    *breaks(now = 0, { first, last } = { first: 1, last: Number.POSITIVE_INFINITY }) {
      for (let account = first; account <= Math.min(last, accounts.count); account++)
        yield* viewsOn(account, now);
    },
  };
}
