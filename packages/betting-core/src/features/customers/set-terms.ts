// Replaces a customer's terms.

import type { Declaration } from "../../all-features/declared.ts";
import { checkObject } from "../../kernel/base/arguments.ts";
import {
  added,
  fieldsOf,
  flag,
  money,
  number,
  optional,
  reason,
  userId,
} from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import { AMOUNT_MAX, BASIS_POINTS, type UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import type { CustomerTerms } from "./terms.ts";
import { type BasedOn, basedOn } from "../edits/based-on.ts";

/**
 * Replaces a customer's terms. A command without `verified` leaves that as it is, and one with nothing but `verified`
 * leaves the others.
 */
export interface SetTerms extends Envelope, BasedOn, CustomerTerms {
  readonly type: "setTerms";
  readonly userId: UserId;
  readonly reason: string;
  /** Refuses the command if the customer could stake more after it. */
  readonly onlyStricter?: boolean;
}

export const setTerms: Declaration<SetTerms, { readonly terms: CustomerTerms; readonly changed: boolean }> = {
  type: "setTerms",
  since: 2,
  actor: "any",
  body: fieldsOf({
    userId,
    stakeMax: optional(money),
    shareBp: optional(number),
    reason,
    verified: added(3, flag),
    onlyStricter: added(3, flag),
    basedOn,
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ userId }) => [{ kind: "account", userId }],

  decide(state, command) {
    const { type, actor, userId, reason, stakeMax = 0, shareBp = 0 } = command;
    const account = state.accounts.find(userId);
    if (account === 0) return invalid("userId", "has no account");
    if (!isIntegerIn(stakeMax, 0, AMOUNT_MAX)) return invalid("stakeMax", `must be 0 to ${AMOUNT_MAX}`);
    if (!isIntegerIn(shareBp, 0, BASIS_POINTS)) return invalid("shareBp", `must be 0 to ${BASIS_POINTS}`);
    const before = state.terms.get(account) ?? {};
    const terms = termsAfter(before, command);
    if (JSON.stringify(terms) === JSON.stringify(before)) return 0;
    const { shareBp: usual = BASIS_POINTS, risk } = state.rules ?? {};
    if (command.onlyStricter === true && loosensTerms(before, command, usual, risk !== undefined))
      return invalid("userId", "got stricter terms a moment ago; looser ones need two admins");
    state.terms.put(account, terms);
    state.note(type, { actor, userId, reason, before: auditOf(before), after: auditOf(terms) });
    return 1;
  },

  answer: ({ accounts, terms }, command, { reference }) => ({
    terms: termsAfter(terms.get(accounts.find(command.userId)) ?? {}, command),
    changed: reference === 1,
  }),
};

/**
 * Whether a customer may stake more after `setTerms` with these fields.
 *
 * @param shareBp that of the rules
 * @param hasRiskRule under the rule `risk`, a customer without a share has the whole of `personMax`, whatever `shareBp` is
 */
export function loosensTerms(
  before: CustomerTerms,
  asked: { readonly stakeMax?: number; readonly shareBp?: number; readonly verified?: boolean },
  shareBp: number,
  hasRiskRule = false,
): boolean {
  checkObject(before, "before", "terms, as book.terms gives them");
  checkObject(asked, "asked", "terms, such as { stakeMax: 5_000 }");
  const after = termsAfter(before, asked as CustomerTerms);
  return (
    (after.stakeMax ?? Infinity) > (before.stakeMax ?? Infinity) ||
    (after.shareBp ?? shareBp) > (before.shareBp ?? shareBp) ||
    (hasRiskRule && (after.shareBp ?? BASIS_POINTS) > (before.shareBp ?? BASIS_POINTS))
  );
}

export function termsAfter(before: CustomerTerms, asked: CustomerTerms): CustomerTerms {
  const keepsOthers = asked.verified !== undefined && (asked.stakeMax ?? asked.shareBp) === undefined;
  const { stakeMax, shareBp } = keepsOthers ? before : asked;
  return {
    ...present("stakeMax", stakeMax),
    ...present("shareBp", shareBp),
    ...present("verified", asked.verified ?? before.verified),
  };
}

function auditOf({ verified, ...others }: CustomerTerms): AuditFacts {
  return { ...others, ...present("verified", verified?.toString()) };
}
