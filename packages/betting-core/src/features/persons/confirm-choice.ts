// What waits for the customer's own word.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, oneOf } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { breaksOn, exclusionOf, replaceBreak } from "../limits/breaks.ts";
import { limitsAt } from "../limits/limits.ts";
import { notePromptAnswered, promptOf } from "../limits/net-deposits.ts";

/** It changes nothing if nothing of that kind waits. */
export interface ConfirmChoice extends Envelope {
  readonly type: "confirmChoice";
  /**
   * `limits`: the customer still wants the looser limits that have waited for a day. `return`: they want to bet again after a long
   * break. `review`: they have answered the prompt of the rule `promptLimits`.
   */
  readonly what: "limits" | "return" | "review";
}

export const confirmChoice: Declaration<ConfirmChoice, Changed> = {
  type: "confirmChoice",
  since: SINCE.persons,
  actor: "customer",
  body: fieldsOf({ what: oneOf(["limits", "return", "review"], { limits: 4, return: 4, review: 4 }) }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "actor",

  decide(state, { type, actor, what }) {
    const account = state.accounts.find(actor);
    if (account === 0) return invalid("actor", "has no account");
    const decision = CONFIRMATIONS[what](state, account);
    if (decision === 1) state.note(type, { actor, userId: actor, after: { what } });
    return decision;
  },

  answer: changedOrNot,
};

const CONFIRMATIONS: Readonly<
  Record<ConfirmChoice["what"], (state: BookState, account: number) => Rejection | 0 | 1>
> = {
  limits({ accounts, persons, at }, account) {
    const waiting = limitsAt(accounts.limits.get(account), at).pending;
    if (waiting === undefined) return 0;
    if (waiting.at > at)
      return invalid("what", "can be confirmed only after the new limits have waited 24 hours");
    for (const each of persons.accountsOf(account)) {
      const { pending } = limitsAt(accounts.limits.get(each), at);
      if (pending !== undefined) accounts.setLimits(each, { current: pending.limits });
    }
    return 1;
  },

  return(state, account) {
    const { at } = state;
    const excludedUntil = exclusionOf(state, account, at);
    if (excludedUntil === undefined) return 0;
    if (excludedUntil > at) return { code: "excluded", excludedUntil };
    for (const each of state.persons.accountsOf(account))
      for (const { by } of breaksOn(state, each, at)) replaceBreak(state, each, by);
    return 1;
  },

  review(state, account) {
    if (promptOf(state, account, state.at) === undefined) return 0;
    notePromptAnswered(state, account);
    return 1;
  },
};
