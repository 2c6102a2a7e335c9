// An admin has seen the gains of these customers. The node checks whether it takes a second one: see `mayHaveCaused`.

import type { Declaration } from "../../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../../kernel/apply/answers.ts";
import { fieldsOf, listOf, number, userId } from "../../../kernel/base/bytes/layout.ts";
import { invalid } from "../../../kernel/base/rejected.ts";
import type { UserId } from "../../../kernel/base/units.ts";
import type { Envelope } from "../../../kernel/base/values.ts";
import { SINCE } from "../../../kernel/base/versions.ts";

export const APPROVED_CUSTOMERS_MAX = 200;

/** Frees the gains that wait, and takes the others out of the sum that the default limit bounds. */
export interface ApproveGains extends Envelope {
  readonly type: "approveGains";
  readonly userIds: readonly UserId[];
  /** It covers their gains up to this log index, and so none that the approver has not seen. */
  readonly upTo: number;
}

export const approveGains: Declaration<ApproveGains, Changed> = {
  type: "approveGains",
  since: SINCE.pendingMoney,
  actor: "any",
  body: fieldsOf({ userIds: listOf(userId), upTo: number }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ userIds }) => userIds.map((userId) => ({ kind: "account", userId })),

  decide(state, { type, actor, userIds, upTo }) {
    const { accounts, pending } = state;
    if (userIds.length === 0 || userIds.length > APPROVED_CUSTOMERS_MAX)
      return invalid("userIds", `must name 1 to ${APPROVED_CUSTOMERS_MAX} customers`);
    if (upTo >= state.index) return invalid("upTo", "must be the log index of an earlier entry");
    const after = { customers: 0, cashOuts: 0, wins: 0, amount: 0, upTo };
    for (const account of userIds.map((user) => accounts.find(user))) {
      const row = account === 0 ? undefined : pending.get(account);
      const approved = row?.gains.filter(({ index }) => index <= upTo) ?? [];
      if (row === undefined || approved.length === 0) continue;
      pending.store(account, { ...row, gains: row.gains.slice(approved.length), gone: 0 });
      after.customers++;
      for (const { cashOuts, wins, amount } of approved) {
        after.cashOuts += cashOuts;
        after.wins += wins;
        after.amount += amount;
      }
    }
    if (after.customers === 0) return 0;
    state.note(type, { actor, after });
    return 1;
  },

  answer: changedOrNot,
};
