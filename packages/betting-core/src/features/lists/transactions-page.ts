// Pages of an account's ledger.

import type { BookState } from "../../all-features/book-state.ts";
import type { TransactionsQuery } from "../../book.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import {
  CAUSE,
  isPosted,
  multipleCauseOf,
  refersToPayment,
  refersToSubsidy,
  shownCauseOf,
} from "../../kernel/base/codes.ts";
import {
  type BetId,
  type GameId,
  type LogIndex,
  type MinorUnits,
  type Sequence,
  trusted,
  type UnixMillis,
  type UserId,
} from "../../kernel/base/units.ts";
import { Statement } from "../../kernel/ledger/statement.ts";
import type { ComingRow } from "../../kernel/settlement/coming-rows.ts";
import type { TransactionView } from "../../kernel/views.ts";
import { NO_ITEMS, type Page, pageOf } from "./paging.ts";
import { rowToSearchFrom } from "./search-by-date.ts";

/** A page of the user's statement, including rows that are not written yet. */
export function transactionsPage(
  state: BookState,
  userId: UserId,
  query: TransactionsQuery,
): Page<TransactionView> {
  const { ledger, accounts } = state;
  const { to = Number.POSITIVE_INFINITY } = query;
  const account = accounts.find(userId);
  if (account === 0) return NO_ITEMS;
  const { settlements } = state;
  const placeAt = (cursor?: number | null): string => `${state.index} ${account} ${cursor}`;
  const { lastPage } = settlements;
  settlements.lastPage = undefined;
  const statement =
    lastPage?.place === placeAt(query.cursor) ? lastPage.statement : new Statement(state, account);
  const page = pageOf(
    state.files,
    query,
    rowToSearchFrom(state, account, to) ?? statement.newest,
    (row) => statement.before(row),
    (row) => {
      const coming = statement.coming(row);
      const posting = coming === undefined ? (ledger.postingOf(row) as Posting) : postingOf(coming);
      return !isPosted(posting) || posting.at >= to ? undefined : transactionView(state, row, posting);
    },
    // A cursor of somebody else's list must not lead into it.
    (cursor) => (statement.isOwn(cursor) ? statement.before(cursor) : 0),
  );
  if (!settlements.isEmpty) settlements.lastPage = { place: placeAt(page.nextCursor), statement };
  return page;
}

type Shown = Omit<Posting, "account" | "previous">;

export function postingOf({ owed, settlement: { game, index, at }, balance }: ComingRow): Shown {
  return { game, cause: owed.cause, reference: owed.bet, index, at, balance, amount: owed.gain };
}

export function transactionView(state: BookState, row: number, posting: Shown): TransactionView {
  const { index, at, cause, amount, balance, game, reference } = posting;
  const ofMultiple = multipleCauseOf(cause);
  return {
    seq: trusted<Sequence>(row),
    index: trusted<LogIndex>(index),
    at: trusted<UnixMillis>(at),
    cause: shownCauseOf(cause),
    amount: trusted<MinorUnits>(amount),
    balance: trusted<MinorUnits>(balance),
    ...(game === 0 ? {} : { gameId: trusted<GameId>(game), betId: trusted<BetId>(reference) }),
    ...(ofMultiple && { multipleId: reference }),
    ...(reference > 0 && refersToPayment(cause) && { paymentId: reference }),
    ...(refersToSubsidy(cause) && { gameId: trusted<GameId>(reference), subsidy: true }),
    ...(cause === CAUSE.allowance && { allowance: true }),
    ...(cause === CAUSE.credit && { credit: true, ...(reference > 0 && { creditId: reference }) }),
    ...(cause === CAUSE.creditReversal && { credit: true, ...reversalOf(state, reference) }),
    ...(cause === CAUSE.seasonStart && { season: "start" }),
    ...(cause === CAUSE.seasonOffset && { season: "offset" }),
  };
}

function reversalOf(
  { archive, credits }: BookState,
  id: number,
): Pick<TransactionView, "creditId" | "reason"> {
  if (credits.isArchived(id) && credits.segmentOf(id) <= archive.forgotten) return {};
  const row = credits.get(id);
  return row !== undefined && "reason" in row ? { creditId: row.creditId, reason: row.reason } : {};
}
