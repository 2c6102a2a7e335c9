// Breaks that the house sets, and lifts if they were a mistake. No command shortens a customer's own break.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import {
  fieldsOf,
  type Layout,
  oneOf,
  optional,
  reason,
  time,
  userId,
} from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { UnixMillis, UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type Break, breaksOn, lengthenBreak, mustWait, replaceBreak } from "../limits/breaks.ts";

/** Starts a break, or lengthens the one of that source. An earlier end than it has changes nothing. */
export interface SetBreak extends Envelope {
  readonly type: "setBreak";
  readonly userId: UserId;
  readonly by: "staff" | "register";
  readonly until: UnixMillis;
  readonly reason: string;
}

/** Ends the account's break of that source. */
export interface LiftBreak extends Envelope {
  readonly type: "liftBreak";
  readonly userId: UserId;
  readonly by: "staff" | "register";
  /** The end that the break has. So an approval does not lift a break that was lengthened while it waited. */
  readonly until: UnixMillis;
  /** The break is only shortened to this time. */
  readonly keepUntil?: UnixMillis;
  readonly reason: string;
}

const source: Layout<SetBreak["by"]> = oneOf(["staff", "register"], { staff: 4, register: 4 });

export const setBreak: Declaration<SetBreak, Changed> = {
  type: "setBreak",
  since: SINCE.persons,
  actor: "any",
  body: fieldsOf({ userId, by: source, until: time, reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ userId }) => [{ kind: "account", userId }],

  decide(state, { type, actor, userId, by, until, reason }) {
    const account = state.accounts.find(userId);
    if (account === 0) return invalid("userId", "has no account");
    if (until <= state.at) return invalid("until", "must be in the future");
    if (!lengthenBreak(state, account, by, until)) return 0;
    state.note(type, { actor, userId, reason, after: { by, until } });
    return 1;
  },

  answer: changedOrNot,
};

export const liftBreak: Declaration<LiftBreak, Changed> = {
  type: "liftBreak",
  since: SINCE.persons,
  actor: "any",
  body: fieldsOf({ userId, by: source, until: time, keepUntil: optional(time), reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ userId }) => [{ kind: "account", userId }],

  hasTrial: true,
  decide(state, { type, actor, userId, by, until, keepUntil, reason }, trialAt) {
    const account = state.accounts.find(userId);
    const running = breaksOn(state, account, state.at).find((each) => each.by === by);
    if (running === undefined)
      return invalid("by", "has set no break on this account, and nobody can lift a customer's own");
    if (running.until !== until) return invalid("until", "is not the end that the break has now");
    if (keepUntil !== undefined && (keepUntil <= state.at || keepUntil >= until))
      return invalid("keepUntil", "must be in the future, and before the end of the break");
    if (trialAt !== undefined) return 0;
    const { since = state.at } = running;
    const kept: Break | undefined =
      keepUntil === undefined
        ? undefined
        : { by, since, until: keepUntil, ...(mustWait(state, since, keepUntil) && { waitsForReturn: true }) };
    replaceBreak(state, account, by, kept);
    state.note(type, { actor, userId, reason, before: { by, until }, after: { until: keepUntil ?? null } });
    return 1;
  },

  answer: changedOrNot,
};
