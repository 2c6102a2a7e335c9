// Changes the rules of the book. Markets follow some of them at once, so this stands above the games.

import { fieldsOf, reason } from "../../base/bytes/layout.ts";
import { fromEveryField } from "../../base/present.ts";
import { invalid } from "../../base/rejected.ts";
import type { Envelope, Rules, RulesChange } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import { allowsThinGuesses } from "../../match-model/fixture-model.ts";
import type { Changed } from "../../state/views/answers.ts";
import type { AuditFacts, RulesView } from "../../views.ts";
import { beginSweep } from "../games/sweep.ts";
import { FIRST_RULES, LAST_RULES } from "../house/rules-layout.ts";
import { changedRules, rulesFault, rulesOf, rulesView } from "../house/rules.ts";
import { rememberCashier } from "../payments/had-cashier.ts";
import { switchRisk } from "../risk/risk-sweeps.ts";
import { REFUSED_GUESSES, THIN_GUESSES } from "./guess-sweeps.ts";

/** Replaces the rules that it names, for what comes later. */
export interface SetRules extends Envelope, Omit<RulesChange, "currency"> {
  readonly type: "setRules";
  readonly reason: string;
}

export const setRules: Declaration<SetRules, Changed & { readonly rules: RulesView }> = {
  type: "setRules",
  since: 2,
  actor: "any",
  body: fieldsOf({ ...FIRST_RULES, reason, ...LAST_RULES }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, command) {
    const wrong = rulesFault(command);
    if (wrong !== undefined) return invalid(wrong.path, wrong.message);
    const before = rulesOf(state);
    const after = changedRules(before, command, state.version);
    const changed = JSON.stringify(before) !== JSON.stringify(after);
    if (changed) {
      state.adoptRules(after);
      rememberCashier(state, before, after);
      if (after.refuseGuessedPrices !== before.refuseGuessedPrices)
        beginSweep(state, REFUSED_GUESSES, state.fixtures.count);
      if (allowsThinGuesses(after) !== allowsThinGuesses(before))
        beginSweep(state, THIN_GUESSES, state.fixtures.count);
      if ((after.risk === undefined) !== (before.risk === undefined)) switchRisk(state);
      const { actor, reason } = command;
      state.note("setRules", { actor, reason, before: auditOf(before), after: auditOf(after) });
    }
    return changed ? 1 : 0;
  },

  answer: (state, _command, { reference }) => ({ rules: rulesView(state), changed: reference === 1 }),
};

/** The audit log has every rule but the currency, which never changes. */
type AuditedRules = Partial<Record<Exclude<keyof Rules, "currency"> | "stakeFirst", string | number>>;

/** The order of the fields is part of the digest. */
function auditOf(rules: Rules): AuditFacts {
  const { welcome, shareBp, pricing, stakeMin, multiples, verifiedOnly, table, payments, allowance } = rules;
  return fromEveryField<AuditedRules>({
    welcome: welcome.amount,
    stakeFirst: String(welcome.stakeFirst),
    shareBp,
    pricing: JSON.stringify(pricing),
    stakeMin,
    multiples: multiples && JSON.stringify(multiples),
    verifiedOnly: verifiedOnly?.toString(),
    payments,
    allowance: allowance && JSON.stringify(allowance),
    table: table?.toString(),
    refuseGuessedPrices: rules.refuseGuessedPrices?.toString(),
    refuseImplausibleOdds: rules.refuseImplausibleOdds?.toString(),
    holdSaleGains: rules.holdSaleGains?.toString(),
    payoutsByClaim: rules.payoutsByClaim?.toString(),
    confirmResults: rules.confirmResults,
    saleCutBp: rules.saleCutBp,
    timeZone: rules.timeZone,
    showPicks: rules.showPicks?.toString(),
    overroundBp: rules.overroundBp,
    linkAccounts: rules.linkAccounts?.toString(),
    confirmLoosening: rules.confirmLoosening?.toString(),
    promptLimits: rules.promptLimits?.toString(),
    showNotices: rules.showNotices?.toString(),
    membersOnly: rules.membersOnly?.toString(),
    sideBets: rules.sideBets?.toString(),
    archiveEarly: rules.archiveEarly?.toString(),
    pendingMoney: rules.pendingMoney?.toString(),
    inPlay: rules.inPlay && JSON.stringify(rules.inPlay),
    reviewGains: rules.reviewGains?.toString(),
    points: rules.points && JSON.stringify(rules.points),
    reviewProfit: rules.reviewProfit && JSON.stringify(rules.reviewProfit),
    risk: rules.risk && JSON.stringify(rules.risk),
  });
}
