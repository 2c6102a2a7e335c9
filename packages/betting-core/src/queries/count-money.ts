// Counts the money of a running book. It reads the pages as they were when it began, so entries may be applied between steps.

import { PAGE_ROWS } from "../kernel/base/columns/page.ts";
import type { BookState } from "../all-features/book-state.ts";
import { heldStakes } from "../kernel/games/standing.ts";

/** Each step takes well under a millisecond. The last one returns which sums differ, if any do. */
export type MoneyCount = Generator<void, string | undefined, void>;

export function countMoney(state: BookState): MoneyCount {
  const { accounts, games, multiplesFund, payments } = state;
  const counters = { ...state.counters };
  const [accountCount, balanceOf] = [accounts.count, accounts.freezeBalances()];
  const [gameIds, gameOf] = [[...games.held], games.freeze()];
  const [fund, payingOut] = [multiplesFund.amount, payments.waitingSums.withdrawal];

  function* count(): MoneyCount {
    let balances = counters.owed;
    for (let account = 1; account <= accountCount; account++) {
      balances += balanceOf(account);
      if (account % PAGE_ROWS === 0) yield;
    }
    if (balances !== counters.balances)
      return `the accounts hold ${balances}, but the book's total is ${counters.balances}`;
    let escrow = fund;
    for (const [place, id] of gameIds.entries()) {
      const game = gameOf(id);
      if (game?.result === null) escrow += heldStakes(game) + game.text.pricing.margin;
      if (place % PAGE_ROWS === 0) yield;
    }
    if (escrow !== counters.escrow)
      return `open markets and multiples hold ${escrow}, but the book's escrow is ${counters.escrow}`;
    const held = balances + payingOut + escrow + counters.house;
    const cameIn =
      counters.openingBankroll + counters.deposits - (counters.chargebacks ?? 0) - counters.withdrawals;
    return held === cameIn ? undefined : `the book holds ${held}, but ${cameIn} has come in and not gone out`;
  }
  return count();
}
