// Changes the rules of the book. Some features follow a change at once.

import { followGuessRules } from "../features/fixtures/guess-sweeps.ts";
import { rememberCashier } from "../features/payments/had-cashier.ts";
import { followRiskRule } from "../features/risk/risk-sweeps.ts";
import type { Changed } from "../kernel/apply/answers.ts";
import type { Body } from "../kernel/apply/declaration.ts";
import { fieldsOf, type Layout, reason } from "../kernel/base/bytes/layout.ts";
import { invalid } from "../kernel/base/rejected.ts";
import type { Envelope } from "../kernel/base/values.ts";
import { rulesOf } from "../kernel/house/rules.ts";
import type { AuditFacts } from "../kernel/views.ts";
import type { BookState } from "./book-state.ts";
import type { Declaration } from "./declared.ts";
import { type Rules, RULES, type RulesChange, rulesFault, type RulesView, rulesView } from "./rules.ts";

/** Replaces the rules that it names, for what comes later. */
export interface SetRules extends Envelope, Omit<RulesChange, "currency"> {
  readonly type: "setRules";
  readonly reason: string;
}

const FOLLOW_A_CHANGE: readonly ((state: BookState, before: Rules, after: Rules) => void)[] = [
  rememberCashier,
  followGuessRules,
  followRiskRule,
];

/** The reason stands between the first rules of version 2 and the others. The currency cannot change. */
const { welcome, shareBp, pricing, ...laterRules } = Object.fromEntries(
  Object.entries(RULES.layouts).filter(([name]) => name !== "currency"),
);

export const setRules: Declaration<SetRules, Changed & { readonly rules: RulesView }> = {
  type: "setRules",
  since: 2,
  actor: "any",
  body: fieldsOf<Record<string, unknown>>({
    welcome: welcome!,
    shareBp: shareBp!,
    pricing: pricing!,
    reason,
    ...laterRules,
  }) as Layout<unknown> as Layout<Body<SetRules>>,
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, command) {
    const wrong = rulesFault(command);
    if (wrong !== undefined) return invalid(wrong.path, wrong.message);
    const before = rulesOf(state);
    const after = RULES.changed(before, command, state.version);
    const changed = JSON.stringify(before) !== JSON.stringify(after);
    if (changed) {
      state.adoptRules(after);
      for (const follow of FOLLOW_A_CHANGE) follow(state, before, after);
      const { actor, reason } = command;
      state.note("setRules", { actor, reason, before: auditOf(before), after: auditOf(after) });
    }
    return changed ? 1 : 0;
  },

  answer: (state, _command, { reference }) => ({ rules: rulesView(state), changed: reference === 1 }),
};

/** The order of the fields is part of the digest. */
function auditOf(rules: Rules): AuditFacts {
  return RULES.auditOf(rules, [
    "welcome",
    "shareBp",
    "pricing",
    "stakeMin",
    "multiples",
    "verifiedOnly",
    "payments",
    "allowance",
  ]);
}
