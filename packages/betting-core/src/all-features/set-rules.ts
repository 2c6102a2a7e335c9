// Changes the rules of the book. Some features follow a change at once.

import { followGuessRules } from "../features/fixtures/guess-sweeps.ts";
import { guardedActions } from "../features/guards/set-guards.ts";
import { rememberCashier } from "../features/payments/had-cashier.ts";
import { followRiskRule } from "../features/risk/risk-sweeps.ts";
import type { Changed } from "../kernel/apply/answers.ts";
import type { Body } from "../kernel/apply/declaration.ts";
import { added, fieldsOf, flag, type Layout, number, optional, reason } from "../kernel/base/bytes/layout.ts";
import { invalid } from "../kernel/base/rejected.ts";
import type { Envelope } from "../kernel/base/values.ts";
import { SINCE } from "../kernel/base/versions.ts";
import { rulesOf } from "../kernel/house/rules.ts";
import type { AuditFacts } from "../kernel/views.ts";
import type { BookState } from "./book-state.ts";
import { type FirstCashier, isFirstCashier, kindFault, takeFirstCashier } from "./change-of-kind.ts";
import type { Declaration } from "./declared.ts";
import { firstCashierRules } from "./kind-defaults.ts";
import { type Rules, RULES, type RulesChange, rulesFault, type RulesView, rulesView } from "./rules.ts";
import { followOddsRules } from "../features/stopping/stop-sweeps.ts";
import { siteChangeFault } from "../features/site-book/rules.ts";
import { type BasedOn, basedOn } from "../features/edits/based-on.ts";

/** Replaces the rules that it names, for what comes later. */
export interface SetRules extends Envelope, BasedOn, Omit<RulesChange, "currency"> {
  readonly type: "setRules";
  readonly reason: string;
  /**
   * With this, the book refuses a change that would mix play money and real money, and a first cashier brings the defaults
   * of a real-money book, with these guards. A server always sends it; from version 9 on.
   */
  readonly kind?: FirstCashier;
}

const FOLLOW_A_CHANGE: readonly ((state: BookState, before: Rules, after: Rules) => void)[] = [
  rememberCashier,
  followGuessRules,
  followRiskRule,
  followOddsRules,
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
    kind: added(
      SINCE.kinds,
      fieldsOf<FirstCashier>({
        secondPerson: guardedActions,
        staffPasskeys: flag,
        bankroll: optional(number),
      }),
    ),
    basedOn,
  }) as Layout<unknown> as Layout<Body<SetRules>>,
  request: ({ kind: _kind, ...request }) => request,
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  hasTrial: true,
  decide(state, command, trialAt) {
    const { kind } = command;
    const before = rulesOf(state);
    const wrong =
      rulesFault(command) ??
      siteChangeFault(before, RULES.changed(before, command, state.version)) ??
      (kind && kindFault(state, command, kind.bankroll));
    if (wrong !== undefined) return invalid(wrong.path, wrong.message);
    if (trialAt !== undefined) return 0;
    const isFirst = kind !== undefined && isFirstCashier(state, command);
    if (isFirst) takeFirstCashier(state, kind, command);
    const change = isFirst ? firstCashierRules(before, command) : command;
    const after = RULES.changed(before, change, state.version);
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
