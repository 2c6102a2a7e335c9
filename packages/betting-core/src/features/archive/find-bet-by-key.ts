// Finds a bet on an archived game by its key. No index has these keys, so it walks the customer's rows and the game's
// bets in turn, until one of the two walks ends.

import { CAUSE } from "../../kernel/base/codes.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { RequestHash } from "../../kernel/keys/hash-request.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { rowToSearchFrom } from "../lists/search-by-date.ts";

/** Each row may be in another block, so this many rows take a few milliseconds to read. */
const ROWS_PER_STEP = 16;

/** Yields between its steps. @returns the bet, or 0 */
export function* findBetByKey(
  state: BookState,
  account: number,
  { text, lastBet }: GameRecord,
  { low, high }: RequestHash,
): Generator<undefined, number> {
  const { accounts, bets, ledger } = state;
  if (account === 0 || lastBet === 0) return 0;
  const hasKey = (bet: number): boolean =>
    bets.isKeyed(bet) && bets.requestOf(bet).low === low && bets.requestOf(bet).high === high;
  let row = rowToSearchFrom(state, account, bets.at.get(lastBet) + 1) ?? accounts.lastPosting.get(account);
  for (let bet = lastBet, rows = 1; bet !== 0 && ledger.isNewerThan(row, text.createdAt - 1); rows++) {
    const { cause, reference = 0, game, previous = 0 } = ledger.postingOf(row) ?? {};
    if (cause === CAUSE.stake && game === text.id && hasKey(reference)) return reference;
    if (hasKey(bet)) return bet;
    row = previous;
    bet = bets.previousOfGame.get(bet);
    if (rows % ROWS_PER_STEP === 0) yield;
  }
  return 0;
}
