// An account's limits as queries show them.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import { trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { Limits, LimitWindows } from "../../kernel/base/values.ts";
import { breaksOf, exclusionOf } from "./breaks.ts";
import { limitsAt } from "./limits.ts";
import { type NetDeposits, promptOf } from "./net-deposits.ts";

export function limitsView(state: BookState, account: number, at: number): LimitsView {
  const { current, pending } = limitsAt(state.accounts.limits.get(account), at);
  const { deposit, stake, loss } = current;
  const waits = breaksOf(state, account, at).some((each) => each.waitsForReturn);
  const net = state.rules?.promptLimits === true ? state.netDeposits.get(account)?.net : undefined;
  return {
    deposit,
    stake,
    loss,
    ...present("excludedUntil", exclusionOf(state, account, at)),
    ...(waits && { waitsForReturn: true }),
    ...(pending && {
      pending: {
        ...pending.limits,
        at: trusted<UnixMillis>(pending.at),
        ...present("needsConfirmation", pending.needsConfirmation),
      },
    }),
    ...present("netDeposits", net ?? undefined),
    ...present("prompt", promptOf(state, account, at)),
  };
}

/** The user's limits in force, and what is to replace them. */
export interface LimitsView {
  readonly deposit: LimitWindows;
  readonly stake: LimitWindows;
  readonly loss: LimitWindows;
  /** The end of the longest break of the user's person. It is past only with `waitsForReturn`. */
  readonly excludedUntil?: UnixMillis;
  /** The break holds until the user confirms their return, which they can do from `excludedUntil` on. */
  readonly waitsForReturn?: true;
  /** The limits that come into force at `at`, or that the user can confirm from then on. */
  readonly pending?: Limits & { readonly at: UnixMillis; readonly needsConfirmation?: true };
  /** These two come with the rule `promptLimits`. The user should be offered a first limit, or review their account. */
  readonly prompt?: "firstLimit" | "review";
  readonly netDeposits?: NetDeposits;
}
