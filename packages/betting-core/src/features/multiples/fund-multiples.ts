// Moves house money into the fund of multiples, or back.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, reason, signed } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { AMOUNT_MAX, type MinorUnits, trusted } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { freeMoneyOf } from "../../kernel/games/margin.ts";

/** Moves house money into the fund of multiples. A negative amount moves it back. */
export interface FundMultiples extends Envelope {
  readonly type: "fundMultiples";
  /** The amount is in minor units. */
  readonly amount: number;
  readonly reason: string;
}

export const fundMultiples: Declaration<FundMultiples, { readonly fund: MinorUnits }> = {
  type: "fundMultiples",
  since: 3,
  actor: "any",
  body: fieldsOf({ amount: signed, reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "multiples",
  subjects: "book",

  hasTrial: true,
  decide(state, { actor, amount, reason }, trialAt) {
    if (amount === 0 || Math.abs(amount) > AMOUNT_MAX) {
      return invalid("amount", `must be 1 to ${AMOUNT_MAX}, or as much below 0`);
    }
    if (amount > 0 && amount > availableTo(state)) return underfunded(state, amount);
    if (amount < 0 && -amount > state.multiplesFund.free) return exceeded(state, amount);
    if (trialAt !== undefined) return 0;
    state.multiplesFund.moveIn(amount, actor, reason);
    state.emitBook();
    return 0;
  },

  answer: (state) => ({ fund: trusted(state.multiplesFund.amount) }),

  refusal: (state, { amount }, code) =>
    code === "house_underfunded" ? underfunded(state, amount) : exceeded(state, amount),
};

/** The house's free money already counts what a negative fund lacks, so that much can always follow it. */
function availableTo(state: BookState): number {
  return freeMoneyOf(state) + Math.max(0, -state.multiplesFund.amount);
}

function underfunded(state: BookState, amount: number): Rejection {
  return { code: "house_underfunded", house: trusted(availableTo(state)), margin: trusted(amount) };
}

function exceeded(state: BookState, amount: number): Rejection {
  return { code: "margin_exceeded", excess: trusted(Math.max(0, -amount - state.multiplesFund.free)) };
}
