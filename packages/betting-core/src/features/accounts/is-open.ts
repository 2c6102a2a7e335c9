// Whether a bet or a game still waits for its result. These functions read no file: what has left memory has ended.

import type { BookState } from "../../state/book-state.ts";
import { fateOf } from "../../state/views/bet-view.ts";
import type { Staked } from "./purses-table.ts";

export function isOpenBet(state: BookState, staked: Staked): boolean {
  if ("multiple" in staked) return state.multiples.held(staked.multiple)?.status === "open";
  return lacksResult(state, staked.game) && fateOf(state, staked.bet) === null;
}

export function lacksResult({ games }: BookState, game: number): boolean {
  return !games.isArchived(game) && games.get(game)?.result === null;
}
