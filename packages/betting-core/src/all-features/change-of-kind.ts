// Play money never becomes real, and real money never meets play money. A server holds every change of the rules to this.

import { NO_GUARDS, stricterGuards } from "../features/guards/guards.ts";
import { storeGuards } from "../features/guards/set-guards.ts";
import { lastStepOf } from "../features/payments/payments-table.ts";
import type { FieldFault } from "../kernel/base/rejected.ts";
import { AMOUNT_MAX } from "../kernel/base/units.ts";
import type { Envelope } from "../kernel/base/values.ts";
import { rulesOf } from "../kernel/house/rules.ts";
import { isIntegerIn } from "../kernel/pricing/parameters.ts";
import type { BookState } from "./book-state.ts";
import { PLAY_BANKROLL, type StaffGuards } from "./kind-defaults.ts";
import type { Rules, RulesChange } from "./rules.ts";

/** What a book gets together with its first cashier. */
export interface FirstCashier extends StaffGuards {
  /** It replaces the house's money so far, which nobody had paid in. */
  readonly bankroll?: number;
}

const REPLACED = { holdSaleGains: "pendingMoney", reviewGains: "reviewProfit" } as const;
/** A book with more payments than this has had a cashier in all but name. */
const ENTERED_MAX = 1_000;
const NEW_BOOK =
  "For real money, begin a new book: in an empty folder, run quorumbook init --kind operator --bankroll AMOUNT";

export function kindFault(state: BookState, change: RulesChange, bankroll?: number): FieldFault | undefined {
  const before: Rules = rulesOf(state);
  for (const [path, successor] of Object.entries(REPLACED) as [keyof typeof REPLACED, string][])
    if (change[path] === true && before[path] !== true)
      return { path, message: `can no longer be turned on. ${successor} has taken its place` };
  const entered = depositsWithoutCashier(state);
  if (entered !== undefined && change.payments === "cashier")
    return playMoneyFault(state, entered) ?? bankrollFault(state, bankroll);
  if (bankroll !== undefined)
    return { path: "bankroll", message: "goes only with a book's first cashier. Add money under House" };
  if (entered !== undefined) return undefined;
  const message = "would mix play money into a book that has had a cashier, and so may hold real money";
  if (change.payments === "self" && (before.payments ?? "self") !== "self")
    return { path: "payments", message };
  const wakes = change.payments === "none" && before.payments !== "none" && change.allowance === undefined;
  return change.allowance || (wakes && before.allowance) ? { path: "allowance", message } : undefined;
}

export function isFirstCashier(state: BookState, { payments }: RulesChange): boolean {
  return payments === "cashier" && depositsWithoutCashier(state) !== undefined;
}

export function takeFirstCashier(
  state: BookState,
  { bankroll, ...guards }: FirstCashier,
  { actor, reason }: Envelope & { readonly reason: string },
): void {
  const { counters } = state;
  storeGuards(state, stricterGuards(state.guards.get(1) ?? NO_GUARDS, guards), actor, reason);
  if (bankroll === undefined || bankroll === counters.openingBankroll) return;
  const before = { house: counters.house };
  counters.house += bankroll - counters.openingBankroll;
  counters.openingBankroll = bankroll;
  state.note("addBankroll", { actor, reason, before, after: { house: counters.house } });
  state.emitBook();
}

/** Staff can enter a payment in any book. @returns the sum of such deposits, or undefined if the book has had a cashier */
function depositsWithoutCashier({ rules, formerCashier, payments }: BookState): number | undefined {
  if (rules?.payments === "cashier" || formerCashier.get(1) || payments.count > ENTERED_MAX) return undefined;
  let sum = 0;
  for (let id = 1; id <= payments.count; id++) {
    const payment = payments.isArchived(id) ? undefined : payments.inMemory(id);
    if (payment === undefined || payment.steps[0]?.state === "requested") return undefined;
    if (payment.kind === "deposit") sum += lastStepOf(payment).amount;
  }
  return sum;
}

function playMoneyFault(state: BookState, entered: number): FieldFault | undefined {
  const { counters, allowances, rules, accounts } = state;
  // A club's members begin with their first allowance.
  const hasAllowance =
    allowances.entries().next().done !== true || (rules?.allowance !== undefined && accounts.count > 0);
  if (!hasAllowance && counters.deposits <= entered) return undefined;
  const what = hasAllowance ? "members have had an allowance" : "customers have credited themselves";
  return {
    path: "payments",
    message: `cannot be "cashier", because ${what}, and that play money would be paid out. ${NEW_BOOK}`,
  };
}

function bankrollFault({ counters }: BookState, bankroll: number | undefined): FieldFault | undefined {
  const path = "bankroll";
  if (bankroll === undefined) {
    const message =
      "is required for a first cashier: the money that the house has set aside for bets, in minor units";
    return counters.openingBankroll === PLAY_BANKROLL ? { path, message } : undefined;
  }
  const least = Math.max(1, counters.openingBankroll - counters.house);
  return isIntegerIn(bankroll, least, AMOUNT_MAX)
    ? undefined
    : {
        path,
        message: `must be ${least} to ${AMOUNT_MAX}, to cover what the house has reserved and given. ${NEW_BOOK}`,
      };
}
