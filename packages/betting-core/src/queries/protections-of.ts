// What waiting decisions stop, hold and would pay, as a node asks it. Nothing here depends on the book's version.

import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { type BetDecision, gainsOfDecision } from "../features/protections/gains-of-decision.ts";
import { holdersOfWithdrawal, type Supposed } from "../features/protections/held-money.ts";
import type { Protecting, Protector, Stops } from "../features/inbox/protection.ts";
import { gamesStoppedBy } from "../features/protections/stopped-markets.ts";
import { totalOf } from "../features/protections/losses.ts";
import type { Steps } from "../kernel/base/steps.ts";
import type { UserId } from "../kernel/base/units.ts";

export interface BookProtections {
  /** The requests whose protection the book has, and the proposals of feeds. */
  all(): Protecting[];
  gamesStoppedBy(stops: Stops): number[];
  /** Which decisions keep a customer's withdrawal from being sent. */
  holdersOf(
    userId: UserId,
    withdrawal: { readonly paymentId: number } | { readonly entered: number },
    supposed: Supposed,
  ): Protector[];
  /** Whether a request would reject the withdrawal. */
  isRejected(paymentId: number): boolean;
  /** What each decision would take from the customer. Two may take the same money. */
  lossesOf(userId: UserId): { readonly by: Protector; readonly amount: number }[];
  /** Works out what is held of each customer whose withdrawal waits, so that later calls find it cached. */
  weighWithdrawals(): Steps;
  /** False if the book has stored a protection for each request. */
  hasUnprotected(): boolean;
  /** The author of a request. */
  authorOf(requestId: number): UserId | undefined;
  /** By how much each balance would change. A balance that stays the same is left out. */
  gainsOf(decision: BetDecision, at: number): Steps<Map<UserId, number>>;
}

export function protectionsOf(book: Book): BookProtections {
  const state = stateOf.get(book)!;
  return {
    all: () => state.protections.all(),
    gamesStoppedBy: (stops) => gamesStoppedBy(state, stops),
    holdersOf(userId, withdrawal, supposed) {
      const account = state.accounts.find(userId);
      return account === 0 ? [] : holdersOfWithdrawal(state, { account, ...withdrawal }, supposed);
    },
    isRejected: (paymentId) => state.protections.money.takebacks.rejections.has(paymentId),
    lossesOf(userId) {
      const account = state.accounts.find(userId);
      const losses = account === 0 ? [] : state.protections.money.heldOf(account).losses;
      return [...Map.groupBy(losses, ({ by }) => by)].map(([by, own]) => ({
        by,
        amount: totalOf(state, own),
      }));
    },
    *weighWithdrawals() {
      const { payments, protections } = state;
      if (protections.money.takebacks.byGame.size === 0) return;
      const waiting = [...payments.waiting()].flatMap((id) => payments.inMemory(id) ?? []);
      const owners = waiting.flatMap(({ kind, account }) => (kind === "withdrawal" ? account : []));
      for (const account of new Set(owners)) {
        yield;
        protections.money.heldOf(account);
      }
    },
    hasUnprotected: () =>
      [...state.approvals.entries()].some(([, each]) => each.protects === undefined && each.state !== "done"),
    authorOf: (requestId) => [...state.approvals.entries()].find(([, { id }]) => id === requestId)?.[1].by,
    *gainsOf(decision, at) {
      const gains = yield* gainsOfDecision(state, decision, Math.max(at, state.at));
      const changed = [...gains].filter(([, gain]) => gain !== 0);
      return new Map(changed.map(([account, gain]) => [state.accounts.nameOf(account), gain]));
    },
  };
}
