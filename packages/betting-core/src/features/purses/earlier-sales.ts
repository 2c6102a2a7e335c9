// What an account's sales have gained or lost before its book had purses. Those sales have left no row, and the sums of
// results mix them with the payouts of won bets.

import { CAUSE } from "../../kernel/base/codes.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { postedCashOutsOf } from "../../kernel/games/standing.ts";
import type { GiftStanding } from "./locked-gifts.ts";
import { isSame, type SaleChange, type Staked } from "./purses-table.ts";

/** The search for sales reads this many of the account's newest ledger rows. */
export const ROWS_READ_MAX = 1_000;

interface Sale {
  readonly of: Staked;
  readonly stake: number;
  readonly price: number;
}

/**
 * Returns their loss as a negative amount, or 0. It reads no file, and a sale that it does not find counts as a lost bet.
 * So a doubt frees a part of the gift that was staked, and never locks a deposit.
 *
 * @param change a sale that the sums have counted just now, and that is left out here
 */
export function lossOfEarlierSales(
  state: BookState,
  account: number,
  { sold, soldResult, hasResults }: GiftStanding,
  change?: SaleChange,
): number {
  const { stake = 0, before = null, after = null } = change ?? {};
  if (!hasResults) return Math.min(0, soldResult - (after ?? stake) + (before ?? stake));
  let unfound = after === null ? sold : sold - stake;
  let result = before === null ? 0 : before - stake;
  const { accounts, archive, ledger } = state;
  const archived = archive.accounts.row.get(account);
  let row = accounts.lastPosting.get(account);
  for (let read = 0; unfound > 0 && row > archived && read < ROWS_READ_MAX; read++) {
    const sale = saleOfStake(state, row);
    if (sale !== undefined && (change === undefined || !isSame(sale.of, change.position))) {
      unfound -= sale.stake;
      result += sale.price - sale.stake;
    }
    row = ledger.previous.get(row);
  }
  return Math.min(0, result - unfound);
}

/** The row is in memory, and so is its game: a game leaves only after the rows of all its stakes. */
function saleOfStake(state: BookState, row: number): Sale | undefined {
  const { ledger, bets, departures, multiples } = state;
  const [cause, id] = [ledger.cause.get(row), ledger.reference.get(row)];
  if (cause === CAUSE.multipleStake) {
    const multiple = multiples.held(id);
    if (multiple?.status !== "cashedOut") return undefined;
    return { of: { multiple: id }, stake: multiple.cost, price: multiple.payout };
  }
  if (cause !== CAUSE.stake || !departures.isSold(id)) return undefined;
  const game = bets.game.get(id);
  const price = postedCashOutsOf(state, id).reduce((sum, part) => sum + part.price, 0);
  return { of: { bet: id, game }, stake: bets.stake.get(id), price };
}
