// Takes back all or part of a mistaken credit. It never creates a debt.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { spendableOf, tooLittleToStake } from "../../kernel/accounts/spendable.ts";
import { type Booked, booked } from "../../kernel/apply/answers.ts";
import { someAmount } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, number, reason, userId } from "../../kernel/base/bytes/layout.ts";
import { CAUSE } from "../../kernel/base/codes.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { type MinorUnits, trusted, type UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { splitOf } from "../purses/purses.ts";
import { postCredit } from "./credit-customer.ts";
import { type Credit, REVERSIBLE_DAYS, REVERSIBLE_MS } from "./credits-table.ts";

/** Returns credited money to the house, within 30 days and the same season. */
export interface ReverseCredit extends Envelope {
  readonly type: "reverseCredit";
  readonly userId: UserId;
  /** From the credit's row in the customer's statement. */
  readonly creditId: number;
  readonly amount: MinorUnits;
  /** The customer sees it. */
  readonly reason: string;
}

const TOO_OLD = invalid("creditId", `can be reversed only within ${REVERSIBLE_DAYS} days`);

export const reverseCredit: Declaration<ReverseCredit, Booked> = {
  type: "reverseCredit",
  since: SINCE.creditReversals,
  actor: "any",
  body: fieldsOf({ userId, creditId: number, amount: someAmount, reason }),
  keyLifetime: "permanent",
  payee: ({ userId }) => userId,
  isLeaf: true,
  audited: true,
  houseCause: "credit",
  subjects: ({ userId }) => [{ kind: "account", userId }],

  hasTrial: true,
  decide(state, { type, actor, userId, creditId, amount, reason }, trialAt) {
    const { accounts, credits, at } = state;
    const account = accounts.find(userId);
    const credit = reversibleCredit(state, account, creditId);
    if ("code" in credit) return credit;
    if (reason.trim() === "") return invalid("reason", "must not be empty");
    if (amount > credit.left)
      return invalid("amount", `must not exceed the ${credit.left} minor units that are left of the credit`);
    if (amount > freeBalanceOf(state, account)) return tooLittleFree(state, account);
    if (trialAt !== undefined) return 0;

    credits.put(creditId, { ...credit, left: credit.left - amount });
    const id = credits.add({ at, creditId, reason });
    const { row, before, after } = postCredit(state, account, CAUSE.creditReversal, id, 0 - amount);
    state.note(type, { actor, userId, reason, before, after: { creditId, ...after } });
    return row;
  },

  answer: (state, { userId }, decided) => booked(state, { actor: userId }, decided),

  refusal: (state, { userId }, code) =>
    code === "insufficient_balance" ? tooLittleFree(state, state.accounts.find(userId)) : undefined,
};

/** Age is checked first, so that the refusal does not depend on whether the row is archived yet. */
function reversibleCredit(
  { credits, seasons, at }: BookState,
  account: number,
  id: number,
): Credit | Rejection {
  const row = credits.inMemory(id);
  if (row === undefined ? credits.isArchived(id) : at >= row.at + REVERSIBLE_MS) return TOO_OLD;
  if (row === undefined || !("account" in row) || row.account !== account)
    return invalid("creditId", "is not a credit of this customer");
  return row.season < seasons.count ? invalid("creditId", "was given in an earlier season") : row;
}

/** The balance without waiting bets, frozen or pending money, and a locked welcome gift. */
function freeBalanceOf(state: BookState, account: number): number {
  // The request for this very reversal keeps its amount from being staked.
  const unstaked = spendableOf(state, account) + state.cashierHooks.disputed(state, account);
  return Math.max(0, Math.min(unstaked, splitOf(state, account, state.at).own));
}

function tooLittleFree(state: BookState, account: number): Rejection {
  return { ...tooLittleToStake(state, account), withdrawable: trusted(freeBalanceOf(state, account)) };
}
