// Adds house money.

import type { KernelDeclaration } from "../apply/declaration.ts";
import { someAmount } from "../base/bytes/first-layouts.ts";
import { fieldsOf, reason } from "../base/bytes/layout.ts";
import { BANKROLL_MAX } from "../base/money.ts";
import { type MinorUnits, trusted } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";

export interface AddBankroll extends Envelope {
  readonly type: "addBankroll";
  readonly amount: MinorUnits;
  readonly reason: string;
}

export const addBankroll: KernelDeclaration<AddBankroll, { readonly house: MinorUnits }> = {
  type: "addBankroll",
  since: 1,
  actor: "any",
  body: fieldsOf({ amount: someAmount, reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "bankroll",
  subjects: "book",

  hasTrial: true,
  decide(state, command, trialAt) {
    const { counters } = state;
    if (counters.openingBankroll + command.amount > BANKROLL_MAX) {
      return { code: "invalid_request", path: "amount", message: "the book cannot hold that much" };
    }
    if (trialAt !== undefined) return 0;
    const before = counters.house;
    counters.house += command.amount;
    counters.openingBankroll += command.amount;
    state.note("addBankroll", {
      actor: command.actor,
      reason: command.reason,
      before: { house: before },
      after: { house: counters.house },
    });
    state.emitBook();
    return 0;
  },

  answer: ({ counters }) => ({ house: trusted(counters.house) }),
};
