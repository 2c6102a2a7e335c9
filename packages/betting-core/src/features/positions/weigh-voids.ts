// What a plan of voids would cost beyond the bounds of its games and of the fund, and the hash of its preview.

import { TAG } from "../../kernel/base/tags.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { resultNumber } from "../../kernel/games/game-result.ts";
import { excessOfVoiding, spentOnVoiding } from "../corrections/voiding.ts";
import { singlesInTurn, type VoidsPlan } from "./plan-voids.ts";

/** Returns by how much the games and the fund could then lose more than they may. */
export function excessOfPlan(state: BookState, plan: VoidsPlan): number {
  return excessOfGames(state, plan) + excessOfFund(state, plan);
}

/** All games draw on the same free money, so each is weighed with what those before it have left. */
function excessOfGames(state: BookState, plan: VoidsPlan): number {
  let excess = 0;
  let spent = 0;
  for (const voids of singlesInTurn(plan)) {
    excess += excessOfVoiding(state, voids, spent);
    spent += spentOnVoiding(state, voids, spent);
  }
  return excess;
}

/** Only what the voids add to a shortfall counts, so those that help the fund need no force. */
export function excessOfFund(state: BookState, { games, multiples }: VoidsPlan): number {
  const { reserves } = state.multiplesIndex;
  const count = (sign: 1 | -1): void => {
    for (const { before, after } of multiples) {
      if (before.status === "open") reserves.count(before, sign === 1 ? -1 : 1);
      if (after.status === "open") reserves.count(after, sign);
    }
  };
  const { free } = state.multiplesFund;
  count(1);
  let cost = free - state.multiplesFund.free;
  count(-1);
  for (const { before, after } of multiples) cost += after.payout - before.payout;
  for (const { reserve } of games) cost += reserve;
  return Math.max(0, cost - Math.max(0, free));
}

/** Sixteen hexadecimal digits over what the plan does to money. Waiting requests are left out: they last seconds. */
export function hashOfPlan({ hasher }: BookState, { games, multiples }: VoidsPlan): string {
  hasher.start(TAG.preview);
  for (const { game, bets, unsold, legs, sales, reserve } of games) {
    if (bets.length + legs + sales === 0) continue;
    hasher.word(game.text.id).integer(resultNumber(game.result)).word(legs).word(sales).integer(reserve);
    for (const bet of [...bets, 0, ...unsold]) hasher.integer(bet);
  }
  for (const { id, after } of multiples) hasher.integer(id).text(after.status).integer(after.payout);
  return hasher.finish().hex();
}
