// Checks the archive's files against the book, in one pass.

import type { Book } from "./book.ts";
import { internals, same } from "./invariants.ts";
import { openingHouseMoney } from "./queries/house-statement.ts";
import { CAUSE } from "./kernel/base/codes.ts";

/**
 * Each account's archived rows follow each other and add up to the balance from which memory goes on. Each stake is that
 * of its bet. O(archived rows); forgotten segments are left out.
 *
 * @throws InvariantError naming what does not hold; ArchiveError if a file is missing or damaged
 */
export function checkArchive(book: Book): void {
  const state = internals(book);
  const { archive, files, bets } = state;
  const { floor, forgotten } = archive;
  const balances = new Float64Array(floor.accounts + 1);
  const newest = new Float64Array(floor.accounts + 1);
  for (let row = archive.segment(forgotten).ledger + 1; row <= floor.ledger; row++) {
    const { account, cause, reference, previous, balance, amount } = files.posting(row);
    if (account === 0) continue;
    if (forgotten === 0 || newest[account] !== 0) {
      same(previous, newest[account], `row before archived row ${row}`);
      same(balance - amount, balances[account], `balance before archived row ${row}`);
    }
    balances[account] = balance;
    newest[account] = row;
    if (cause !== CAUSE.stake) continue;
    same(bets.posting.get(reference), row, `ledger row of archived bet ${reference}`);
    same(bets.stake.get(reference), -amount, `stake of archived bet ${reference}`);
  }
  for (let account = 1; account <= floor.accounts; account++) {
    if (forgotten > 0 && newest[account] === 0) continue;
    same(archive.accounts.row.get(account), newest[account], `newest archived row of account ${account}`);
    same(archive.accounts.balance.get(account), balances[account], `archived balance of account ${account}`);
  }
  if (forgotten === 0) same(openingHouseMoney(state), 0, "the house's money before its first movement");
}
