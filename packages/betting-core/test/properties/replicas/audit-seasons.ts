// The laws of seasons, from a member's bets and statement alone.

import { deepStrictEqual, equal } from "node:assert/strict";
import type { AuditView, BetView, Book, MultipleView, TransactionView } from "../../../src/index.ts";

interface Member {
  readonly account: { readonly userId: string };
  readonly statement: readonly TransactionView[];
  readonly bets: readonly BetView[];
  readonly multiples: readonly MultipleView[];
}

/** Each season's table has the bets placed in it, and a bet of an earlier season moves no money. Nothing may be due. */
export function checkSeasons(
  book: Book,
  audit: readonly AuditView[],
  member: Member,
  met: Set<string>,
): void {
  const { account, statement, bets, multiples } = member;
  const starts = audit.filter(
    ({ action, after }) => action === "startSeason" && after?.["season"] !== undefined,
  );
  if (starts.length === 0) return;
  const seasonAt = (index: number) => 1 + starts.filter((start) => start.index < index).length;
  const seasonOfBet = (id: number): number => {
    const { replaces, index } = bets.find((bet) => bet.id === id)!;
    return replaces === undefined ? seasonAt(index) : seasonOfBet(replaces);
  };
  const subsidies = statement.filter(({ subsidy, cause }) => subsidy && cause === "stake");
  const placed = [
    ...subsidies.map(({ gameId, amount, index }) => {
      const { status, push } = book.game(gameId!)!;
      const returns = statement.filter(
        (row) => row.subsidy && row.gameId === gameId && row.cause !== "stake",
      );
      const payout = returns.reduce((sum, row) => sum + row.amount, 0);
      const fate = status === "settled" && !push ? "won" : "void";
      return { status: fate, stake: 0 - amount, payout, cashOuts: [], lines: 1, season: seasonAt(index) };
    }),
    ...bets.map((bet) => ({ ...bet, lines: 1, season: seasonOfBet(bet.id) })),
    ...multiples.map((multiple) => ({ ...multiple, stake: multiple.cost, season: seasonAt(multiple.index) })),
  ];
  const isDisabled = book.club.disabledMembers().some((id) => id === account.userId);
  const matches = Array.from({ length: 500 }, (_, id) => id);
  for (const { number } of book.club.seasons()) {
    const own = placed.filter(({ season }) => season === number);
    const decided = own.filter(({ status }) => status !== "open" && status !== "void");
    // A part that was cashed out counts at once, whatever becomes of the rest.
    const parts = own
      .filter((bet) => !decided.includes(bet))
      .flatMap(({ cashOuts = [], lines }) => cashOuts.map(({ price, stake }) => price - stake * lines));
    const results = [...decided.map(({ payout, stake }) => payout! - stake), ...parts];
    const expected = [decided.length, results.reduce((sum, result) => sum + result, 0)];
    for (const query of [{}, { only: matches }]) {
      const row = book.club.table(number, query).find(({ userId }) => userId === account.userId);
      if (row === undefined && isDisabled) continue;
      deepStrictEqual([row?.bets ?? 0, row?.result ?? 0], expected, `season ${number} of ${account.userId}`);
    }
  }
  let moved = 0;
  for (const { betId, multipleId, season, index, amount, subsidy, gameId } of statement) {
    const other = subsidy
      ? subsidies.find((row) => row.gameId === gameId)
      : multiples.find(({ id }) => id === multipleId);
    const placedIn = betId === undefined ? other && seasonAt(other.index) : seasonOfBet(betId);
    if (season === "offset") met.add("a correction of an earlier season");
    if (season === "offset" || (placedIn !== undefined && placedIn < seasonAt(index))) moved += amount;
  }
  equal(moved, 0, `what earlier seasons gave to ${account.userId}`);
}

const stamped = new WeakMap<Book, Map<string, string>>();

/** Tables with the same stamp are the same, whatever has happened between two calls. */
export function checkTableStamps(book: Book): void {
  const { club } = book;
  const seen = stamped.get(book) ?? new Map<string, string>();
  stamped.set(book, seen);
  const ids = club.matches().map(({ id }) => id);
  for (const { number } of club.seasons()) {
    for (const query of [
      {},
      { without: [1] },
      { only: ids },
      ...ids.slice(0, 3).map((id) => ({ only: [id] })),
    ]) {
      const stamp = club.tableStamp(number, query);
      const tables = JSON.stringify([club.table(number, query), club.points.table(number, query)]);
      equal(tables, seen.get(stamp) ?? tables, `the tables of ${JSON.stringify(query)} in season ${number}`);
      seen.set(stamp, tables);
    }
  }
}
