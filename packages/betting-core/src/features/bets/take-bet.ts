// Carries out a bet that `decideBet` has allowed: at once, or after the delay of a match in play.

import type { Rejection } from "../../base/rejections.ts";
import type { Applied } from "../../outcomes.ts";
import type { BookState } from "../../state/book-state.ts";
import { delayOf } from "../../state/tables/deciding-matches.ts";
import { openAccountFor } from "../accounts/open-account.ts";
import { tooManyWaiting } from "../accounts/spendable.ts";
import type { BetTaken } from "./decide-bet.ts";
import { type NumberedBet, plainBetOf } from "./numbered-bet.ts";
import { AcceptedBet, placeBet } from "./place-bet.ts";
import { holdBet } from "./waiting-bets.ts";

export function takeBet(state: BookState, bet: NumberedBet, taken: BetTaken): Applied | Rejection {
  const delayMs = delayOf(state, taken.game, state.at);
  const crowded = delayMs > 0 ? tooManyWaiting(state, bet.account) : undefined;
  if (crowded !== undefined) return crowded;
  const account = bet.account === 0 ? openAccountFor(state, plainBetOf(state, bet).actor) : bet.account;
  return delayMs > 0
    ? holdBet(state, account, bet, taken, delayMs)
    : new AcceptedBet(state, placeBet(state, account, bet, taken));
}
