// Takes money from outside into an account.

import type { Deposit } from "../../commands.ts";
import type { Outcome } from "../../outcomes.ts";
import type { BookState } from "../../state/book-state.ts";
import { CAUSE } from "../../base/codes.ts";
import { type MinorUnits, type Sequence, trusted } from "../../base/units.ts";
import { depositLimitReached, exclusionOf } from "./limits.ts";
import { accountOf } from "./open-account.ts";
import { rejected } from "../../base/rejected.ts";

export function deposit(state: BookState, command: Deposit): Outcome<"deposit"> {
  const existing = state.accounts.find(command.actor);
  const { amount } = command;
  const excludedUntil = exclusionOf(state, existing, state.at);
  if (excludedUntil !== undefined) return rejected({ code: "excluded", excludedUntil });
  const reached = depositLimitReached(state, existing, amount);
  if (reached !== undefined) return rejected(reached);
  const account = accountOf(state, command.actor);
  const seq = state.post(account, CAUSE.deposit, 0, amount, 0);
  state.counters.deposits += amount;
  state.reference = seq;
  state.emitBalance(account, "deposit");
  if (existing === 0) state.emitBook();
  return {
    status: "accepted",
    type: "deposit",
    balance: trusted<MinorUnits>(state.accounts.balance.get(account)),
    seq: trusted<Sequence>(seq),
  };
}
