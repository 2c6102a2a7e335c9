// Carries out a bet that `decideBet` has allowed: at once, unless a feature makes it wait.

import { openAccountFor } from "../accounts/open-account.ts";
import type { AnyApplied } from "../apply/applied.ts";
import type { Rejection } from "../base/rejections.ts";
import type { KernelState } from "../state.ts";
import type { BetTaken } from "./decide-bet.ts";
import { type NumberedBet, plainBetOf } from "./numbered-bet.ts";
import { AcceptedBet, placeDecidedBet } from "./place-bet.ts";

export function takeBet(state: KernelState, bet: NumberedBet, taken: BetTaken): AnyApplied | Rejection {
  for (const hook of state.hooks.delayBet) {
    const answer = hook(state, bet, taken);
    if (answer !== undefined) return answer;
  }
  return new AcceptedBet(state, placeDecidedBet(state, bettorOf(state, bet), bet, taken));
}

/** The account of the bet. A first bet opens it. */
export function bettorOf(state: KernelState, bet: NumberedBet): number {
  return bet.account === 0 ? openAccountFor(state, plainBetOf(state, bet).actor) : bet.account;
}
