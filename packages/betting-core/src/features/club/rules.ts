// The rules of a club.

import { added, fieldsOf, money, number } from "../../kernel/base/bytes/layout.ts";
import { AMOUNT_MAX, type MinorUnits } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { flagRule, orNull, rangeFault, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithClubRules {
  /** With `payments: "none"`, a customer may fill their money up to `amount` once in `everyDays`. */
  readonly allowance?: Allowance;
  /** Customers may read each other's results. The book then keeps its sums by day for good. */
  readonly table?: boolean;
  /** In a book of play money, members see each other's later picks once a match has begun; from version 4 on. */
  readonly showPicks?: boolean;
  /** Only those who are signed in see matches, prices and results; from version 5 on. */
  readonly membersOnly?: boolean;
}

/** The house lifts a low balance to `amount`, at most once in `everyDays`. */
export interface Allowance {
  readonly amount: MinorUnits;
  readonly everyDays: number;
}

const ALLOWANCE_DAYS_MAX = 365;

export const allowance: Rule<Allowance | null, Allowance> = {
  layout: added(SINCE.allowance, orNull(fieldsOf<Allowance>({ amount: money, everyDays: number }))),
  canEnd: true,
  filled: ({ amount, everyDays }) => ({ amount, everyDays }),
  fault: ({ amount, everyDays }) =>
    rangeFault("allowance.amount", amount, 1, AMOUNT_MAX) ??
    rangeFault("allowance.everyDays", everyDays, 1, ALLOWANCE_DAYS_MAX),
};
export const table: Rule<boolean> = flagRule(SINCE.resultSums);
export const showPicks: Rule<boolean> = flagRule(SINCE.seasons);
export const membersOnly: Rule<boolean> = flagRule(SINCE.membership);
