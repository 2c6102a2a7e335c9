// Makes two persons one, and parts them again.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, listOf, oneOf, reason, userId } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import { trusted, type UnixMillis, type UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { lengthenBreak } from "../limits/breaks.ts";
import { DAY_MS } from "../limits/limit-windows.ts";
import { shareLimits } from "../limits/set-limits.ts";

/** Each bet of a person reads all their accounts. */
export const ACCOUNTS_MAX = 20;
const CROWDED_BREAK_MS = 5 * 365 * DAY_MS;

/** Says that two accounts belong to one person. That person's breaks then hold for both, and so do their lowest limits. */
export interface LinkAccounts extends Envelope {
  readonly type: "linkAccounts";
  readonly userId: UserId;
  readonly otherId: UserId;
  /** Families share an `address` or an `identity`, so these two do not join accounts that admins have parted. */
  readonly by: "address" | "identity" | "reference" | "staff";
  readonly reason: string;
}

/** Says that some accounts of a person belong to somebody else. Each keeps the breaks that were set on it, and its limits. */
export interface PartAccounts extends Envelope {
  readonly type: "partAccounts";
  /** These leave together. At least one account must stay. */
  readonly userIds: readonly UserId[];
  readonly reason: string;
}

export const linkAccounts: Declaration<LinkAccounts, Changed> = {
  type: "linkAccounts",
  since: SINCE.persons,
  actor: "any",
  body: fieldsOf({
    userId,
    otherId: userId,
    by: oneOf(["address", "identity", "reference", "staff"], {
      address: 4,
      identity: 4,
      reference: 4,
      staff: 4,
    }),
    reason,
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ userId, otherId }) => [
    { kind: "account", userId },
    { kind: "account", userId: otherId },
  ],

  decide(state, command) {
    const { type, actor, userId, otherId, by, reason } = command;
    const { accounts, persons } = state;
    if (state.rules?.linkAccounts !== true)
      return invalid("otherId", "cannot be linked while the rule linkAccounts is off");
    const [one, other] = [accounts.find(userId), accounts.find(otherId)];
    if (one === 0 || other === 0) return invalid(one === 0 ? "userId" : "otherId", "has no account");
    if (persons.accountsOf(one).includes(other)) return 0;
    if ((by === "address" || by === "identity") && persons.areParted(one, other)) return 0;
    const all = [...persons.accountsOf(one), ...persons.accountsOf(other)];
    if (all.length > ACCOUNTS_MAX) {
      if (by === "staff")
        return invalid("otherId", `would give one person more than ${ACCOUNTS_MAX} accounts`);
      return stopBoth(state, command);
    }
    persons.form(all);
    shareLimits(state, all);
    state.note(type, { actor, userId, reason, after: { otherId, by, accounts: all.length } });
    return 1;
  },

  answer: changedOrNot,
};

/** A refused link would be a way out of a break. So both sides get one, which admins can lift. */
function stopBoth(state: BookState, { actor, userId, otherId }: LinkAccounts): number {
  const until = trusted<UnixMillis>(state.at + CROWDED_BREAK_MS);
  const reason = `One person would have more than ${ACCOUNTS_MAX} accounts.`;
  let changed = 0;
  for (const each of [userId, otherId]) {
    if (!lengthenBreak(state, state.accounts.find(each), "staff", until)) continue;
    state.note("setBreak", { actor, userId: each, reason, after: { by: "staff", until } });
    changed = 1;
  }
  return changed;
}

export const partAccounts: Declaration<PartAccounts, Changed> = {
  type: "partAccounts",
  since: SINCE.persons,
  actor: "any",
  body: fieldsOf({ userIds: listOf(userId), reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ userIds }) => userIds.map((userId) => ({ kind: "account", userId })),

  hasTrial: true,
  decide(state, { type, actor, userIds, reason }, trialAt) {
    const { accounts, persons } = state;
    const leaving = userIds.map((id) => accounts.find(id));
    const [first = 0] = leaving;
    const all = persons.accountsOf(first);
    if (first === 0 || !leaving.every((account) => all.includes(account)))
      return invalid("userIds", "must be accounts of one person");
    const staying = all.filter((account) => !leaving.includes(account));
    if (staying.length === 0)
      return invalid("userIds", "must leave at least one other account of the person");
    if (trialAt !== undefined) return 0;
    persons.form(leaving, staying);
    persons.form(staying, leaving);
    const names = (rows: readonly number[]): string => rows.map((row) => accounts.nameOf(row)).join(", ");
    const after = { left: names(leaving), stayed: names(staying) };
    state.note(type, { actor, userId: accounts.nameOf(first), reason, after });
    return 1;
  },

  answer: changedOrNot,
};
