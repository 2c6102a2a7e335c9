// Opens the book with the house's money and the rules that all replicas share.

import type { OpenBook } from "../../commands.ts";
import { DEFAULT_RULES } from "../../pricing/default-pricing.ts";
import { BANKROLL_MAX } from "../../base/money.ts";
import type { Outcome } from "../../outcomes.ts";
import { invalid, rejected } from "../../base/rejected.ts";
import type { BookState } from "../../state/book-state.ts";
import { adoptRules, changedRules, rulesFault } from "./rules.ts";

export function openBook(state: BookState, command: OpenBook): Outcome<"openBook"> {
  const { counters } = state;
  if (counters.opened) return { status: "accepted", type: "openBook", changed: false };
  const wrong = command.rules === undefined ? undefined : rulesFault(command.rules);
  if (wrong !== undefined) return rejected(invalid(`rules.${wrong.path}`, wrong.message));
  counters.opened = true;
  counters.welcomeBalance = command.welcomeBalance;
  // Rules that were set before the book was opened give way to these.
  state.rules = null;
  if (command.rules !== undefined) {
    const welcome = { amount: command.welcomeBalance, stakeFirst: true };
    state.raise(2);
    adoptRules(state, changedRules({ ...DEFAULT_RULES, welcome }, command.rules));
  }
  counters.refuseUnsafePricing = command.refuseUnsafePricing;
  // House money that was added before the opening still counts.
  const bankroll = Math.min(command.openingBankroll, BANKROLL_MAX - counters.openingBankroll);
  counters.house += bankroll;
  counters.openingBankroll += bankroll;
  state.note("openBook", {
    actor: command.actor,
    after: { openingBankroll: counters.openingBankroll, welcomeBalance: counters.welcomeBalance },
  });
  state.emitBook();
  state.reference = 1;
  return { status: "accepted", type: "openBook", changed: true };
}
