// Changes the guards. They are not among the rules, because those are public, and a change replaces a rule as a whole.

import { fieldsOf, flag, listOf, number, oneOf, optional, reason } from "../../base/bytes/layout.ts";
import { present } from "../../base/present.ts";
import type { Envelope } from "../../base/values.ts";
import { SINCE } from "../../base/versions.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import { type Changed, changedOrNot } from "../../state/views/answers.ts";
import type { AuditFacts } from "../../views.ts";
import { invalid } from "../../base/rejected.ts";
import { isIntegerIn } from "../../pricing/parameters.ts";
import { orNull } from "../house/rules-layout.ts";
import { changedGuards, GUARDED_ACTIONS, type Guards, NO_GUARDS, stricterGuards } from "./guards.ts";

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
    secondPerson: optional(listOf(oneOf(GUARDED_ACTIONS, { settle: 5, void: 5, bankroll: 5, payments: 5 }))),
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
    const { revision, ...before } = state.guards.get(1) ?? NO_GUARDS;
    const after = (command.mayWeaken ? changedGuards : stricterGuards)(before, command);
    if (JSON.stringify(after) === JSON.stringify(before)) return 0;
    state.guards.put(1, { ...after, revision: revision + 1 });
    const { actor, reason } = command;
    state.note("setGuards", { actor, reason, before: auditOf(before), after: auditOf(after) });
    return 1;
  },

  answer: changedOrNot,
};

function auditOf({ secondPerson, staffPasskeys, saleGainMax }: Guards): AuditFacts {
  return {
    secondPerson: secondPerson.join() || "none",
    staffPasskeys: String(staffPasskeys),
    ...present("saleGainMax", saleGainMax ?? undefined),
  };
}
