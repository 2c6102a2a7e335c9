// What waiting decisions stop, hold and would pay, as a node asks it. Nothing here depends on the book's version.

import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { type BetDecision, gainsOfDecision } from "../features/protections/gains-of-decision.ts";
import { holderOfWithdrawal } from "../features/protections/held-money.ts";
import type { Protecting, Protector, Stops } from "../features/inbox/protection.ts";
import { gamesStoppedBy } from "../features/protections/stopped-markets.ts";
import type { Steps } from "../kernel/base/steps.ts";
import type { UserId } from "../kernel/base/units.ts";

export interface BookProtections {
  /** The requests whose protection the book has, and the proposals of feeds. */
  all(): Protecting[];
  gamesStoppedBy(stops: Stops): number[];
  /** Which of these keeps a customer's withdrawal from being sent. */
  holderOf(
    userId: UserId,
    withdrawal: { readonly paymentId: number } | { readonly entered: number },
    all: readonly Protecting[],
  ): Protector | undefined;
  /** By how much each balance would change. A balance that stays the same is left out. */
  gainsOf(decision: BetDecision, at: number): Steps<Map<UserId, number>>;
}

export function protectionsOf(book: Book): BookProtections {
  const state = stateOf.get(book)!;
  return {
    all: () => state.protections.all(),
    gamesStoppedBy: (stops) => gamesStoppedBy(state, stops),
    holderOf(userId, withdrawal, all) {
      const account = state.accounts.find(userId);
      return account === 0 ? undefined : holderOfWithdrawal(state, { account, ...withdrawal }, all);
    },
    *gainsOf(decision, at) {
      const gains = yield* gainsOfDecision(state, decision, Math.max(at, state.at));
      const changed = [...gains].filter(([, gain]) => gain !== 0);
      return new Map(changed.map(([account, gain]) => [state.accounts.nameOf(account), gain]));
    },
  };
}
