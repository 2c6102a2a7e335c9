// Whether a bet or a game still waits for its result. These functions read no file: what has left memory has ended.

import { mulDivCeil } from "../../kernel/base/numbers/mul-div.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { unsoldOf } from "../due/unsold.ts";
import { standingStakeOf } from "../../kernel/games/standing.ts";
import { fateOf } from "../../kernel/bets/bet-view.ts";
import type { Staked } from "./purses-table.ts";

export function isOpenBet(state: BookState, staked: Staked): boolean {
  if ("multiple" in staked) return state.multiples.held(staked.multiple)?.status === "open";
  return lacksResult(state, staked.game) && fateOf(state, staked.bet) === null;
}

/** How much of an amount within a bet's stake is still open. A partial cash-out takes its share of it. */
export function openShareOf(state: BookState, staked: Staked, amount: number): number {
  if (!isOpenBet(state, staked)) return 0;
  if ("bet" in staked)
    return mulDivCeil(amount, standingStakeOf(state, staked.bet), state.bets.stake.get(staked.bet));
  const multiple = state.multiples.held(staked.multiple)!;
  return mulDivCeil(amount, unsoldOf(multiple).stake, multiple.stake);
}

export function lacksResult({ games }: BookState, game: number): boolean {
  return !games.isArchived(game) && games.get(game)?.result === null;
}
