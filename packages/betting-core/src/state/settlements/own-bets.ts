// An account's bets on games in memory, found along its own ledger and among the kept bets. It reads no file.

import type { BookState } from "../book-state.ts";
import { CAUSE } from "../../base/codes.ts";

/**
 * Visits the account's bets on these games, newest first for each game. It allocates nothing for a young bet, because a
 * user may have a hundred thousand.
 *
 * @param from older bets may be left out
 */
export function eachOwnBet(
  { accounts, archive, bets, ledger }: BookState,
  account: number,
  games: ReadonlySet<number>,
  from: number,
  visit: (bet: number, game: number) => void,
): void {
  const oldest = Math.max(bets.posting.get(from), archive.floor.ledger + 1);
  const { cause, previous, reference } = ledger;
  for (let row = accounts.lastPosting.get(account); row >= oldest; row = previous.get(row)) {
    if (cause.get(row) !== CAUSE.stake) continue;
    const bet = reference.get(row);
    const game = bets.game.get(bet);
    if (games.has(game)) visit(bet, game);
  }
  if (from > archive.floor.bets) return;
  for (const game of games) for (const bet of archive.kept.ofAccount(game, account)) visit(bet, game);
}

/**
 * The account's bets on one game from the bet `from` on, newest first, for callers that need only the first few.
 *
 * @param newest the account's ledger row at which to begin
 */
export function* ownBetsOn(
  { archive, bets, ledger }: BookState,
  account: number,
  game: number,
  from: number,
  newest: number,
): Generator<number> {
  const oldest = Math.max(bets.posting.get(from), archive.floor.ledger + 1);
  for (let row = newest; row >= oldest; row = ledger.previous.get(row)) {
    const bet = ledger.cause.get(row) === CAUSE.stake ? ledger.reference.get(row) : 0;
    if (bet !== 0 && bets.game.get(bet) === game) yield bet;
  }
  if (from <= archive.floor.bets) yield* archive.kept.ofAccount(game, account).filter((bet) => bet >= from);
}
