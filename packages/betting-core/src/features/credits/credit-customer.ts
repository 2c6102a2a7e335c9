// A credit by hand, such as for a complaint. It is the house's money and no payment, so it counts for no deposit limit,
// and is profit when it is withdrawn.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Booked, booked } from "../../kernel/apply/answers.ts";
import { someAmount } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, reason, userId } from "../../kernel/base/bytes/layout.ts";
import { CAUSE } from "../../kernel/base/codes.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { MinorUnits, UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { freeMoneyOf } from "../../kernel/games/margin.ts";
import { notePaid } from "../purses/purses.ts";
import { addPaidIn } from "../reviews/paid-in.ts";
import { refuseBlocked } from "../site-book/site-users.ts";

/** The house gives a customer some of its free money. */
export interface CreditCustomer extends Envelope {
  readonly type: "creditCustomer";
  readonly userId: UserId;
  readonly amount: MinorUnits;
  readonly reason: string;
}

export const creditCustomer: Declaration<CreditCustomer, Booked> = {
  type: "creditCustomer",
  since: SINCE.credits,
  actor: "any",
  body: fieldsOf({ userId, amount: someAmount, reason }),
  keyLifetime: "permanent",
  payee: ({ userId }) => userId,
  isLeaf: true,
  audited: true,
  houseCause: "credit",
  subjects: ({ userId }) => [{ kind: "account", userId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, userId, amount, reason } = command;
    const account = state.accounts.find(userId);
    if (account === 0) return invalid("userId", "has no account");
    if (reason.trim() === "") return invalid("reason", "must not be empty");
    const blocked = refuseBlocked(state, account);
    if (blocked !== undefined) return blocked;
    if (amount > freeMoneyOf(state)) return underfunded(state, command);
    if (trialAt !== undefined) return 0;

    const id = state.version < SINCE.creditReversals ? 0 : recordCredit(state, account, amount);
    const { row, before, after } = postCredit(state, account, CAUSE.credit, id, amount);
    state.note(type, { actor, userId, reason, before, after });
    return row;
  },

  answer: (state, { userId }, decided) => booked(state, { actor: userId }, decided),

  refusal: (state, command, code) => (code === "house_underfunded" ? underfunded(state, command) : undefined),
};

/** Moves money from the house to the account, or back if `amount` is negative. Returns the ledger row and the audit's facts. */
export function postCredit(state: BookState, account: number, cause: number, id: number, amount: number) {
  const { counters } = state;
  const before = { balance: state.balanceOf(account), house: counters.house };
  // A book that has just begun to count profit would take the new balance for paid in, so the old one is stored first.
  addPaidIn(state, account, 0);
  const row = state.post(account, cause, id, amount, 0);
  counters.house -= amount;
  // It is the customer's own money, so neither a welcome gift nor a hold can lock it.
  notePaid(state, account, amount);
  state.emitBalance(account, "adjustment");
  state.emitBook();
  return { row, before, after: { amount, balance: before.balance + amount, house: counters.house } };
}

function recordCredit({ credits, seasons, at }: BookState, account: number, amount: number): number {
  const current = Math.max(1, seasons.count);
  // A new season resets balances in slices. If this one is still to be reset, the credit ends with the old season.
  const season = account <= (seasons.get(current)?.unlevelled ?? 0) ? current - 1 : current;
  return credits.add({ at, account, season, left: amount });
}

function underfunded(state: BookState, { amount }: CreditCustomer): Rejection {
  return { code: "house_underfunded", house: freeMoneyOf(state), margin: amount };
}
