// Takes money from outside into an account.

import { someAmount } from "../../base/bytes/first-layouts.ts";
import { fieldsOf } from "../../base/bytes/layout.ts";
import { CAUSE } from "../../base/codes.ts";
import type { MinorUnits } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import { booked, type Booked } from "../../state/views/answers.ts";
import { depositLimitReached, exclusionOf } from "./limits.ts";
import { notVerified } from "./not-verified.ts";
import { accountOf } from "./open-account.ts";

export interface Deposit extends Envelope {
  readonly type: "deposit";
  readonly amount: MinorUnits;
}

export const deposit: Declaration<Deposit, Booked, false> = {
  type: "deposit",
  since: 1,
  actor: "customer",
  body: fieldsOf({ amount: someAmount }),
  keyLifetime: "permanent",
  isLeaf: true,
  audited: false,
  houseCause: null,
  subjects: () => [],

  decide(state, command) {
    const existing = state.accounts.find(command.actor);
    const { amount } = command;
    const excludedUntil = exclusionOf(state, existing, state.at);
    if (excludedUntil !== undefined) return { code: "excluded", excludedUntil };
    const reached = notVerified(state, existing) ?? depositLimitReached(state, existing, amount);
    if (reached !== undefined) return reached;
    const account = accountOf(state, command.actor);
    const seq = state.post(account, CAUSE.deposit, 0, amount, 0);
    state.counters.deposits += amount;
    state.emitBalance(account, "deposit");
    if (existing === 0) state.emitBook();
    return seq;
  },

  answer: booked,

  refusal(state, { actor, amount }, code) {
    if (code !== "limit_reached") return undefined;
    const reached = depositLimitReached(state, state.accounts.find(actor), amount);
    return reached ?? { code, limit: "deposit", window: "day", remaining: amount };
  },
};
