// Marks the moments from which a club's rules hold.

import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { BetMark } from "../results/seasons-table.ts";
import { chooseGame } from "./season-game.ts";

/** Whether no real money has ever been in the book, and none is on its way. */
export function isPlayMoney({ rules, counters, payments }: BookState): boolean {
  const { deposit, withdrawal } = payments.waitingSums;
  return rules?.payments === "none" && counters.deposits + deposit + withdrawal === 0;
}

export function newestBets({ bets, multiples }: BookState): BetMark {
  return { bet: bets.count, multiple: multiples.count };
}

/** Call it after the rules or the version have changed. */
export function followRules(state: BookState): void {
  const { rules, picksShown } = state;
  if (state.version < SINCE.seasons) return;
  if (rules?.table === true) beginFirstSeason(state);
  chooseGame(state);
  if (rules?.showPicks !== true || !isPlayMoney(state)) picksShown.remove(1);
  else if (picksShown.get(1) === undefined) picksShown.put(1, newestBets(state));
}

export function beginFirstSeason(state: BookState): void {
  if (state.seasons.count > 0) return;
  // An earlier entry of the same millisecond may have decided a bet.
  const startedAt = state.bets.count === 0 ? 0 : state.at + 1;
  state.seasons.put(1, { startedAt, after: { bet: 0, multiple: 0 }, level: 0, unlevelled: 0 });
}
