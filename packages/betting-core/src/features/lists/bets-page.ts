// Lists of bets: of a user, of a game, or of the whole book.

import type { BookState } from "../../all-features/book-state.ts";
import type { BetsQuery } from "../../book.ts";
import { BET, BET_STATUSES, CAUSE } from "../../kernel/base/codes.ts";
import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import { betDetailView, betStatusOf } from "../../kernel/bets/bet-view.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { standingStakeOf } from "../../kernel/games/standing.ts";
import { accountNow } from "../../kernel/settlement/unwritten-rows.ts";
import type { BetDetailView } from "../../kernel/views.ts";
import { NO_ITEMS, type Page, pageOf } from "./paging.ts";
import { rowToSearchFrom } from "./search-by-date.ts";

/** Rows in which bets are found, newest first. */
interface BetRows {
  readonly newest: number;
  previous(row: number): number;
  /** Returns the bet of a row, or 0 if the row has none. */
  betAt(row: number): number;
  /** Whether a cursor belongs to this list. One from another user's list must not lead into that user's rows. */
  has(row: number): boolean;
}

/**
 * Follows the user's ledger, the game's bets, or all bets. The first page of open bets stops once it has found the
 * user's whole open stake.
 */
export function betsPage(state: BookState, query: BetsQuery): Page<BetDetailView> {
  const { bets } = state;
  const { from = 0, to = Number.POSITIVE_INFINITY } = query;
  const account = query.userId === undefined ? 0 : state.accounts.find(query.userId);
  const game = query.gameId === undefined ? undefined : state.games.get(query.gameId);
  if (query.userId !== undefined && account === 0) return NO_ITEMS;
  if (query.gameId !== undefined && (game?.lastBet ?? 0) === 0) return NO_ITEMS;
  const status = query.status === undefined ? -1 : BET_STATUSES.indexOf(query.status);
  const isOpen = status === BET.open && account !== 0 && query.cursor === undefined;
  let openLeft = isOpen ? accountNow(state, account).openStake : Number.POSITIVE_INFINITY;
  const rows = account === 0 ? betRows(state, game, to) : rowsOfAccount(state, account, game, status, to);
  let isBeforeFrom = false;
  return pageOf(
    state.files,
    query,
    openLeft === 0 ? 0 : rows.newest,
    (row) => (openLeft === 0 || isBeforeFrom ? 0 : rows.previous(row)),
    (row) => {
      const bet = rows.betAt(row);
      isBeforeFrom = bet !== 0 && bets.at.get(bet) < from;
      if (bet === 0 || isBeforeFrom) return undefined;
      if (status >= 0 && betStatusOf(state, bet) !== status) return undefined;
      if (isOpen) openLeft -= standingStakeOf(state, bet);
      if (game !== undefined && bets.game.get(bet) !== game.text.id) return undefined;
      return bets.at.get(bet) < to ? betDetailView(state, bet) : undefined;
    },
    (cursor) => (rows.has(cursor) ? rows.previous(cursor) : 0),
  );
}

/** Open bets and those on a game in memory are found without a file. */
function rowsOfAccount(
  state: BookState,
  account: number,
  game: GameRecord | undefined,
  status: number,
  to: number,
): BetRows {
  const { archive, bets, games } = state;
  if (game !== undefined && !games.isArchived(game.text.id))
    return rowsInMemory(state, account, () => [game.text.id]);
  if (status === BET.open)
    return rowsInMemory(state, account, () =>
      [...archive.kept.games()].filter((id) => games.get(id)?.result === null),
    );
  if (game === undefined) return ledgerRows(state, account, -1, to);
  return ledgerRows(state, account, game.text.createdAt - 1, Math.min(to, bets.at.get(game.lastBet) + 1));
}

/** The account's rows between two times. Every row counts as a step, so a thousand deposits cannot make a page slow. */
function ledgerRows(state: BookState, account: number, after: number, to: number): BetRows {
  const { accounts, ledger } = state;
  const newest = accounts.lastPosting.get(account);
  return {
    newest: rowToSearchFrom(state, account, to) ?? newest,
    previous: (row) => (ledger.isNewerThan(row, after) ? ledger.previous.get(row) : 0),
    betAt: (row) => (ledger.cause.get(row) === CAUSE.stake ? ledger.reference.get(row) : 0),
    has: (row) => row <= newest && ledger.account.get(row) === account,
  };
}

/** Lists the account's unarchived ledger rows, and then the stakes of its kept bets on these games. */
function rowsInMemory(state: BookState, account: number, gamesOf: () => readonly number[]): BetRows {
  const { archive, bets } = state;
  const floor = archive.floor.ledger;
  const young = ledgerRows(state, account, -1, Number.POSITIVE_INFINITY);
  let list: Float64Array | undefined;
  const kept = (): Float64Array =>
    (list ??= Float64Array.from(gamesOf().flatMap((game) => archive.kept.ofAccount(game, account))).sort());
  /** The newest kept bet whose stake is this row or an older one; 0 for none. */
  const keptUpTo = (row: number): number =>
    kept()[countWhile(kept().length, (place) => bets.posting.get(kept()[place] as number) <= row) - 1] ?? 0;
  const upTo = (row: number): number => {
    if (row > floor) return row;
    const bet = keptUpTo(row);
    return bet === 0 ? 0 : bets.posting.get(bet);
  };
  return {
    newest: upTo(young.newest),
    previous: (row) => upTo(row > floor ? young.previous(row) : row - 1),
    betAt: (row) => (row > floor ? young.betAt(row) : keptUpTo(row)),
    // The kept bets are the account's own, wherever the cursor came from.
    has: (row) => row <= floor || young.has(row),
  };
}

function betRows({ archive, bets }: BookState, game: GameRecord | undefined, to: number): BetRows {
  const forgotten = archive.segment(archive.forgotten).bets;
  const newestBefore = (): number =>
    forgotten + countWhile(bets.count - forgotten, (place) => bets.at.get(forgotten + place + 1) < to);
  return {
    newest: game?.lastBet ?? (to === Number.POSITIVE_INFINITY ? bets.count : newestBefore()),
    previous: (bet) => (game === undefined ? bet - 1 : bets.previousOfGame.get(bet)),
    betAt: (bet) => bet,
    has: (bet) => bet <= bets.count && (game === undefined || bets.game.get(bet) === game.text.id),
  };
}
