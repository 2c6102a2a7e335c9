// Accounts, their bets and their ledger.

import { withdrawableOf } from "../accounts/withdraw.ts";
import type { BetsQuery, PageQuery } from "../book.ts";
import type { ComingRow } from "../settlements/coming-rows.ts";
import { accountNow } from "../settlements/unwritten-rows.ts";
import type { BookState } from "../state/book-state.ts";
import { BET, BET_STATUSES, CAUSE, LEDGER_CAUSES } from "../state/codes.ts";
import type { GameRecord } from "../state/game-record.ts";
import {
  type BetId,
  type GameId,
  type LogIndex,
  type MinorUnits,
  type Sequence,
  trusted,
  type UnixMillis,
  type UserId,
} from "../units.ts";
import type { AccountView, BetDetailView, Page, TransactionCause, TransactionView } from "../views.ts";
import { betDetailView, betStatusOf } from "./bet-view.ts";
import { pageOf } from "./paging.ts";
import { Statement } from "./statement.ts";

const NOTHING: Page<never> = { items: [], nextCursor: null };

export function accountView(state: BookState, userId: UserId): AccountView | undefined {
  const { accounts, ledger } = state;
  const row = accounts.find(userId);
  if (row === 0) return undefined;
  const { balance, openStake, seq } = accountNow(state, row);
  const opening = accounts.opening.get(row);
  return {
    userId,
    balance: trusted<MinorUnits>(balance),
    withdrawable: withdrawableOf(state, row),
    openStake: trusted<MinorUnits>(openStake),
    seq: trusted<Sequence>(seq),
    openedAt: trusted<UnixMillis>(ledger.at.get(opening)),
    openedIndex: trusted<LogIndex>(ledger.index.get(opening)),
  };
}

/** Rows in which bets are found, newest first. */
interface BetRows {
  readonly newest: number;
  previous(row: number): number;
  /** 0 if the row has none. */
  betAt(row: number): number;
  /** A cursor of somebody else's list must not lead into this one. */
  has(row: number): boolean;
}

/**
 * Follows the user's ledger, the game's bets, or all bets. The first page of open bets stops once it has found the
 * user's whole open stake.
 */
export function betsPage(state: BookState, query: BetsQuery): Page<BetDetailView> {
  const { bets } = state;
  const account = query.userId === undefined ? 0 : state.accounts.find(query.userId);
  const game = query.gameId === undefined ? undefined : state.games.get(query.gameId);
  if (query.userId !== undefined && account === 0) return NOTHING;
  if (query.gameId !== undefined && game === undefined) return NOTHING;
  const status = query.status === undefined ? -1 : BET_STATUSES.indexOf(query.status);
  const isOpen = status === BET.open && account !== 0 && query.cursor === undefined;
  let openLeft = isOpen ? accountNow(state, account).openStake : Number.POSITIVE_INFINITY;
  const rows = account === 0 ? betRows(state, game) : ledgerRows(state, account);
  return pageOf(
    query,
    openLeft === 0 ? 0 : rows.newest,
    (row) => (openLeft === 0 ? 0 : rows.previous(row)),
    (row) => {
      const bet = rows.betAt(row);
      if (bet === 0) return undefined;
      if (status >= 0 && betStatusOf(state, bet) !== status) return undefined;
      if (isOpen) openLeft -= bets.stake.get(bet);
      if (game !== undefined && bets.game.get(bet) !== game.text.id) return undefined;
      return betDetailView(state, bet);
    },
    (cursor) => (rows.has(cursor) ? rows.previous(cursor) : 0),
  );
}

/** Every ledger row counts as a step, so a thousand deposits between two bets cannot make a page slow. */
function ledgerRows({ accounts, ledger }: BookState, account: number): BetRows {
  const newest = accounts.lastPosting.get(account);
  return {
    newest,
    previous: (row) => ledger.previous.get(row),
    betAt: (row) => (ledger.cause.get(row) === CAUSE.stake ? ledger.reference.get(row) : 0),
    has: (row) => row <= newest && ledger.account.get(row) === account,
  };
}

function betRows({ bets }: BookState, game: GameRecord | undefined): BetRows {
  return {
    newest: game === undefined ? bets.count : game.lastBet,
    previous: (bet) => (game === undefined ? bet - 1 : bets.previousOfGame.get(bet)),
    betAt: (bet) => bet,
    has: (bet) => bet <= bets.count && (game === undefined || bets.game.get(bet) === game.text.id),
  };
}

/** A page of the user's statement, including rows that are not written yet. */
export function transactionsPage(state: BookState, userId: UserId, query: PageQuery): Page<TransactionView> {
  const { ledger, accounts } = state;
  const account = accounts.find(userId);
  if (account === 0) return NOTHING;
  const statement = new Statement(state, account);
  return pageOf(
    query,
    statement.newest,
    (row) => statement.before(row),
    (row) => {
      const coming = statement.coming(row);
      if (coming !== undefined) return comingView(state, coming);
      return ledger.cause.get(row) === CAUSE.settled ? undefined : transactionView(state, row);
    },
    // A cursor of somebody else's list must not lead into it.
    (cursor) => (statement.isOwn(cursor) ? statement.before(cursor) : 0),
  );
}

function comingView(state: BookState, { owed, settlement, balance }: ComingRow): TransactionView | undefined {
  const { row, bet, cause, gain: amount } = owed;
  if (cause === CAUSE.settled) return undefined;
  return viewOf(state, { row, index: settlement.index, at: settlement.at, cause, amount, balance, bet });
}

function transactionView(state: BookState, row: number): TransactionView {
  const { ledger } = state;
  return viewOf(state, {
    row,
    index: ledger.index.get(row),
    at: ledger.at.get(row),
    cause: ledger.cause.get(row),
    amount: ledger.amountOf(row),
    balance: ledger.balance.get(row),
    bet: ledger.reference.get(row),
  });
}

function viewOf(
  { bets }: BookState,
  facts: Readonly<Record<"row" | "index" | "at" | "cause" | "amount" | "balance" | "bet", number>>,
): TransactionView {
  const { row, index, at, cause, amount, balance, bet } = facts;
  return {
    seq: trusted<Sequence>(row),
    index: trusted<LogIndex>(index),
    at: trusted<UnixMillis>(at),
    cause: LEDGER_CAUSES[cause] as TransactionCause,
    amount: trusted<MinorUnits>(amount),
    balance: trusted<MinorUnits>(balance),
    ...(bet === 0 || cause === CAUSE.welcome
      ? {}
      : { gameId: trusted<GameId>(bets.game.get(bet)), betId: trusted<BetId>(bet) }),
  };
}
