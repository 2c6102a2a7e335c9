// Finds an account's bets on games in memory, without reading a file. The search walks back along the account's ledger.
// After as many rows as the games have bets, it reads the games' bets instead, which is then cheaper.

import { CAUSE } from "../base/codes.ts";
import type { KernelState } from "../state.ts";

/**
 * Visits the account's bets on these games, newest first for each game. It allocates nothing for a bet that is not
 * archived, because a user may have a hundred thousand.
 *
 * @param from the oldest bet that the caller needs; older ones may be left out
 */
export function eachOwnBet(
  state: KernelState,
  account: number,
  games: ReadonlySet<number> | ReadonlyMap<number, unknown>,
  from: number,
  visit: (bet: number, game: number) => void,
): void {
  const { accounts, archive, bets, ledger, order } = state;
  const oldest = Math.max(bets.posting.get(from), archive.floor.ledger + 1);
  const { previous, stakes } = ledger;
  let left = 0;
  for (const game of games.keys()) left += order.countOf(game);
  let row = accounts.lastPosting.get(account);
  while (row >= oldest && left-- > 0) {
    if (!stakes.has(row)) {
      row = previous.get(row);
      continue;
    }
    const bet = stakes.upTo(row);
    const game = bets.game.get(bet);
    if (games.has(game)) visit(bet, game);
    row = bets.previous.get(bet);
  }
  if (row >= oldest)
    for (const game of games.keys())
      for (const bet of alongGame(state, account, game, from, row)) visit(bet, game);
  if (from > archive.floor.bets) return;
  for (const game of games.keys()) for (const bet of archive.kept.ofAccount(game, account)) visit(bet, game);
}

/** The games of the account's bets from the bet `from` on. Undefined if it takes more than so many rows to tell. */
export function gamesOfOwnBets(
  { accounts, archive, bets, ledger }: KernelState,
  account: number,
  from: number,
  rowsMax: number,
): Set<number> | undefined {
  if (from <= archive.floor.bets) return undefined;
  const games = new Set<number>();
  const oldest = bets.posting.get(from);
  let left = rowsMax;
  for (let row = accounts.lastPosting.get(account); row >= oldest; row = ledger.previous.get(row)) {
    if (left-- === 0) return undefined;
    if (ledger.stakes.has(row)) games.add(bets.game.get(ledger.stakes.upTo(row)));
  }
  return games;
}

/**
 * The account's bets on one game from the bet `from` on, newest first, for callers that need only the first few.
 *
 * @param newest the account's ledger row at which to begin
 */
export function* ownBetsOn(
  state: KernelState,
  account: number,
  game: number,
  from: number,
  newest: number,
): Generator<number> {
  const { archive, bets, ledger, order } = state;
  const oldest = Math.max(bets.posting.get(from), archive.floor.ledger + 1);
  let row = newest;
  for (let left = order.countOf(game); row >= oldest && left > 0; row = ledger.previous.get(row), left--) {
    const bet = ledger.cause.get(row) === CAUSE.stake ? ledger.reference.get(row) : 0;
    if (bet !== 0 && bets.game.get(bet) === game) yield bet;
  }
  if (row >= oldest) yield* alongGame(state, account, game, from, row);
  if (from <= archive.floor.bets) yield* archive.kept.ofAccount(game, account).filter((bet) => bet >= from);
}

/** Lists the account's unarchived bets on a game, newest first, from the bet `from` up to the ledger row `row`. */
function alongGame(
  { archive, bets, games }: KernelState,
  account: number,
  game: number,
  from: number,
  row: number,
): number[] {
  const found: number[] = [];
  const oldest = Math.max(from, archive.floor.bets + 1);
  for (let bet = games.get(game)?.lastBet ?? 0; bet >= oldest; bet = bets.previousOfGame.get(bet))
    if (bets.account.get(bet) === account && bets.posting.get(bet) <= row) found.push(bet);
  return found;
}
