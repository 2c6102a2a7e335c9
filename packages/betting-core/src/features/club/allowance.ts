// A club's allowance: from time to time the house lifts a member's play money to a fixed amount. It exists only where no
// money can leave the book, or a member could withdraw it and ask again.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Booked, booked, type Changed } from "../../kernel/apply/answers.ts";
import { fieldsOf } from "../../kernel/base/bytes/layout.ts";
import { CAUSE } from "../../kernel/base/codes.ts";
import { WELCOME_DEBT_MAX } from "../../kernel/base/money.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import { type MinorUnits, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { accountNow } from "../../kernel/settlement/unwritten-rows.ts";
import { credit } from "../../kernel/settlement/write-rows.ts";
import { DAY_MS } from "../limits/limit-windows.ts";
import { overdueStakeOf } from "./overdue.ts";

/** The house gives the actor what is missing from the rule's `amount`. Open stakes count as the actor's money, unless their result is overdue. */
export interface ClaimAllowance extends Envelope {
  readonly type: "claimAllowance";
}

/** The allowance as one customer sees it. */
export interface AllowanceView {
  readonly amount: MinorUnits;
  readonly everyDays: number;
  /** A claim would give this much. */
  readonly missing: MinorUnits;
  /** The next claim is possible at this time. It is null if a claim is possible now. */
  readonly dueAt: UnixMillis | null;
}

export const claimAllowance: Declaration<ClaimAllowance, Booked & Changed & { readonly amount: MinorUnits }> =
  {
    type: "claimAllowance",
    since: 3,
    actor: "customer",
    body: fieldsOf({}),
    keyLifetime: "day",
    isLeaf: true,
    audited: true,
    houseCause: "welcome",
    subjects: "actor",

    decide(state, { type, actor }) {
      const { accounts, counters } = state;
      const account = accounts.find(actor);
      const offer = allowanceOf(state, account, state.at);
      if (offer === undefined) return { code: "no_allowance" };
      if (account === 0) return invalid("actor", "has no account");
      if (offer.dueAt !== null) return { code: "allowance_not_due", dueAt: offer.dueAt };
      credit(state, account);
      if (offer.missing === 0) return accounts.lastPosting.get(account);
      const before = { house: counters.house };
      const row = state.post(account, CAUSE.allowance, 0, offer.missing, 0);
      counters.house -= offer.missing;
      state.allowances.put(account, state.at);
      state.note(type, {
        actor,
        userId: actor,
        before,
        after: { amount: offer.missing, house: counters.house },
      });
      state.emitBalance(account, "welcome");
      state.emitBook();
      return row;
    },

    answer(state, command, decided) {
      const changed = state.ledger.isWrittenBy(decided.reference, decided.index);
      const amount = trusted<MinorUnits>(changed ? state.ledger.amountOf(decided.reference) : 0);
      return { amount, changed, ...booked(state, command, decided) };
    },

    refusal(state, { actor }, code) {
      if (code !== "allowance_not_due") return undefined;
      return { code, dueAt: allowanceOf(state, state.accounts.find(actor), state.at)?.dueAt ?? state.at };
    },
  };

/** Returns undefined in a book without an allowance. */
export function allowanceOf(state: BookState, account: number, at: number): AllowanceView | undefined {
  const { rules, counters } = state;
  if (rules?.allowance === undefined || rules.payments !== "none") return undefined;
  const { amount, everyDays } = rules.allowance;
  const { balance, openStake } = account === 0 ? { balance: 0, openStake: 0 } : accountNow(state, account);
  const gap = amount - balance - state.payments.waitingSumOf(account, "withdrawal");
  const mayBeBlocked = state.version >= SINCE.overdueResults && gap > 0 && openStake > 0;
  const missing = Math.max(0, gap - openStake + (mayBeBlocked ? overdueStakeOf(state, account, at) : 0));
  const dueAt = (state.allowances.get(account) ?? Number.NEGATIVE_INFINITY) + everyDays * DAY_MS;
  return {
    amount,
    everyDays,
    // Gifts stop where the house's debt would make its sums inexact.
    missing: trusted(counters.house - missing < -WELCOME_DEBT_MAX ? 0 : missing),
    dueAt: dueAt > at ? trusted<UnixMillis>(dueAt) : null,
  };
}
