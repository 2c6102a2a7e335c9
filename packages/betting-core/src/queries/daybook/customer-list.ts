// All customers, with their state and their figures since the account was opened.

import { BASIS_POINTS, type UserId } from "../../kernel/base/units.ts";
import { exclusionOf } from "../../features/limits/breaks.ts";
import { notVerified } from "../../features/customers/not-verified.ts";
import { welcomeOf } from "../../kernel/accounts/open-account.ts";
import { termsOfPerson } from "../../features/customers/terms.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { Counting } from "../in-steps.ts";
import type { Daybook } from "./daybook.ts";
import { netDepositsOf } from "./figures.ts";
import { type PageWanted, type SortedPage, sortedPage } from "./sorted-page.ts";

/** A customer is shown with the first of these that holds, and is `active` if none does. */
const RESTRICTIONS = ["blocked", "onBreak", "inDebt", "unverified", "limited"] as const;
type Restriction = (typeof RESTRICTIONS)[number];

interface CustomersWanted extends PageWanted {
  readonly sort: "opened" | "balance" | "netDeposits" | "result" | "lastBet";
  readonly state?: Restriction | "active" | undefined;
  /** Only customers with a bet since the first time, and none since the second. */
  readonly betSince?: number | undefined;
  readonly noBetSince?: number | undefined;
  readonly now: number;
  /** The book knows neither roles nor who may sign in. */
  readonly staff: readonly UserId[];
  readonly blocked: readonly UserId[];
}

interface CustomerRow {
  readonly userId: UserId;
  readonly state: Restriction | "active";
  readonly balance: number;
  readonly openedAt: number;
  readonly netDeposits: number;
  readonly result: number;
  /** It is 0 before the first bet. */
  readonly lastBetAt: number;
}

/** The last three fields of a row are right once the daybook covers all days. */
export function customerList(
  { state, lifetimes }: Daybook,
  wanted: CustomersWanted,
): Counting<SortedPage<CustomerRow>> {
  const { accounts } = state;
  const { sort, betSince = 0, noBetSince = Number.POSITIVE_INFINITY } = wanted;
  const staff = new Set(wanted.staff.map((id) => accounts.find(id)));
  const holds = restrictionsOf(state, wanted);
  const stateOf = (account: number) => RESTRICTIONS.find((name) => holds[name](account)) ?? "active";
  const hasState = (account: number): boolean =>
    wanted.state === undefined ||
    (wanted.state === "active" ? stateOf(account) === "active" : holds[wanted.state](account));
  const values: Record<CustomersWanted["sort"], (account: number) => number> = {
    opened: () => 0,
    balance: (account) => accounts.balance.get(account),
    netDeposits: (account) => netDepositsOf(lifetimes.get(account)),
    result: (account) => lifetimes.get(account).result,
    lastBet: (account) => lifetimes.lastBetAt(account),
  };
  const valueOf = (account: number): number | undefined => {
    const lastBet = lifetimes.lastBetAt(account);
    const isListed = lastBet >= betSince && lastBet < noBetSince && !staff.has(account) && hasState(account);
    return isListed ? values[sort](account) : undefined;
  };
  return sortedPage(idsUpTo(accounts.count, wanted.order), wanted, valueOf, (account) => ({
    userId: accounts.nameOf(account),
    state: stateOf(account),
    balance: state.balanceOf(account),
    openedAt: welcomeOf(state, account).at,
    netDeposits: values.netDeposits(account),
    result: values.result(account),
    lastBetAt: values.lastBet(account),
  }));
}

function restrictionsOf(
  state: BookState,
  wanted: CustomersWanted,
): Record<Restriction, (account: number) => boolean> {
  const blocked = new Set(wanted.blocked.map((id) => state.accounts.find(id)));
  const usualShare = state.rules?.shareBp ?? BASIS_POINTS;
  return {
    blocked: (account) => blocked.has(account),
    onBreak: (account) => exclusionOf(state, account, wanted.now) !== undefined,
    inDebt: (account) => state.accounts.balance.get(account) < 0,
    unverified: (account) => notVerified(state, account) !== undefined,
    limited(account) {
      const terms = termsOfPerson(state, account);
      return terms?.stakeMax !== undefined || (terms?.shareBp ?? usualShare) < usualShare;
    },
  };
}

/** A page is found fastest if its rows come first. */
function* idsUpTo(count: number, order: PageWanted["order"]): Generator<number> {
  for (let place = 0; place < count; place++) yield order === "asc" ? place + 1 : count - place;
}
