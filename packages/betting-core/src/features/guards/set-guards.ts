// Changes the guards. They are not among the rules, because those are public, and a change replaces a rule as a whole.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import {
  fieldsOf,
  flag,
  type Layout,
  listOf,
  number,
  oneOf,
  optional,
  reason,
} from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { orNull } from "../../kernel/house/rule-list.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import { changedGuards, GUARDED_ACTIONS, type Guards, NO_GUARDS, stricterGuards } from "./guards.ts";

export const guardedActions: Layout<Guards["secondPerson"]> = listOf(
  oneOf(GUARDED_ACTIONS, { settle: 5, void: 5, bankroll: 5, payments: 5 }),
);

/** Changes the guards that it names. */
export interface SetGuards extends Envelope, Partial<Guards> {
  readonly type: "setGuards";
  /** Without this, each guard keeps the stricter value, so such commands can come in any order. */
  readonly mayWeaken: boolean;
  readonly reason: string;
}

export const setGuards: Declaration<SetGuards, Changed> = {
  type: "setGuards",
  since: SINCE.guards,
  actor: "any",
  body: fieldsOf({
    secondPerson: optional(guardedActions),
    staffPasskeys: optional(flag),
    saleGainMax: optional(orNull(number)),
    mayWeaken: flag,
    reason,
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, command) {
    if (!isIntegerIn(command.saleGainMax ?? 0, 0, Number.MAX_SAFE_INTEGER))
      return invalid("saleGainMax", "must be a whole number of minor units, or null");
    const after = (command.mayWeaken ? changedGuards : stricterGuards)(
      state.guards.get(1) ?? NO_GUARDS,
      command,
    );
    return storeGuards(state, after, command.actor, command.reason) ? 1 : 0;
  },

  answer: changedOrNot,
};

/** @returns whether they have changed */
export function storeGuards(state: BookState, after: Guards, actor: UserId, reason: string): boolean {
  const { revision, ...before } = state.guards.get(1) ?? NO_GUARDS;
  if (JSON.stringify(after) === JSON.stringify(before)) return false;
  state.guards.put(1, { ...after, revision: revision + 1 });
  state.note("setGuards", { actor, reason, before: auditOf(before), after: auditOf(after) });
  return true;
}

function auditOf({ secondPerson, staffPasskeys, saleGainMax }: Guards): AuditFacts {
  return {
    secondPerson: secondPerson.join() || "none",
    staffPasskeys: String(staffPasskeys),
    ...present("saleGainMax", saleGainMax ?? undefined),
  };
}
