// What a customer has used of each limit, summed from their whole statement and their lists of bets.

import { equal, ok } from "node:assert/strict";
import { LimitUsage } from "../../src/features/limits/limit-usage.ts";
import type { BetView, Book, Page, PageQuery, UserId } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { DAY } from "../fixtures.ts";

const WINDOWS = [
  ["day", DAY],
  ["week", 7 * DAY],
  ["month", 30 * DAY],
] as const;

interface Amount {
  readonly at: number;
  readonly amount: number;
}

/**
 * The book must count no less than the window has, and no more than a window that begins earlier or later on the same day.
 * Sums that are made afresh, as after a restart, must be the same as those that the book has kept.
 */
export function checkUsage(book: Book, userId: UserId): void {
  const state = stateOf.get(book)!;
  const [account, { at }] = [state.accounts.find(userId), state];
  const amounts = amountsOf(book, userId);
  const both = [state.limitUsage, new LimitUsage(state)];
  for (const [window, ms] of WINDOWS) {
    for (const kind of ["deposit", "stake", "loss"] as const) {
      const what = `the ${kind} of ${userId} in a ${window}`;
      const [kept, fresh] = both.map((usage) => {
        const net = Number(usage.net(account, kind, window, at));
        return kind === "stake" ? net - usage.returned(account, window, at) : net;
      });
      equal(kept, fresh, `${what} is ${kept}, but ${fresh} after a restart`);
      // The statement already shows what a pending settlement owes. The book adds that apart from these sums.
      if (kind === "loss" && !state.settlements.isEmpty) continue;
      const exact = sum(amounts[kind].filter((each) => each.at > at - ms));
      const most = state.archive.floor.at > at - ms ? worstFrom(amounts[kind], at - ms) : exact;
      ok(kept! >= exact && kept! <= most, `${what} is ${kept}, but must be ${exact} to ${most}`);
    }
  }
}

/** The largest sum from any row of that day on. @param amounts newest first */
function worstFrom(amounts: readonly Amount[], edge: number): number {
  const midnight = edge - (edge % DAY);
  let total = sum(amounts.filter(({ at }) => at >= midnight + DAY));
  const ofDay = amounts.filter(({ at }) => at >= midnight && at < midnight + DAY);
  return Math.max(total, ...ofDay.map(({ amount }) => (total += amount)));
}

function amountsOf(book: Book, userId: UserId): Record<"deposit" | "stake" | "loss", Amount[]> {
  const rows = all((query) => book.transactions(userId, query));
  const singles = all((query) => book.bets({ userId, ...query }));
  const multiples = all((query) => book.multiples.list({ userId, ...query }));
  const newestOf = (bet: BetView): BetView =>
    bet.replacedBy === undefined ? bet : newestOf(book.bet(bet.replacedBy)!);
  const standing = (bet: Pick<BetView, "status" | "stake" | "cashOuts">): number =>
    bet.status === "void" ? (bet.cashOuts ?? []).reduce((sold, { stake }) => sold + stake, 0) : bet.stake;
  return {
    deposit: rows.filter(({ cause }) => cause === "deposit"),
    loss: rows
      .filter(({ betId, multipleId, subsidy }) => (betId ?? multipleId ?? subsidy) !== undefined)
      .map(({ at, amount }) => ({ at, amount: 0 - amount })),
    stake: [
      ...singles
        .filter(({ replaces }) => replaces === undefined)
        .map((bet) => ({ at: bet.placedAt, amount: standing(newestOf(bet)) })),
      ...rows
        .filter(({ subsidy, cause }) => subsidy && cause === "stake")
        .map(({ at, amount, gameId }) => {
          const { status, push } = book.game(gameId!)!;
          return { at, amount: status === "voided" || push ? 0 : 0 - amount };
        }),
      ...multiples.map((bet) => ({ at: bet.placedAt, amount: (bet.cost / bet.stake) * standing(bet) })),
    ],
  };
}

function all<Item>(read: (query: PageQuery) => Page<Item>, query: PageQuery = {}): Item[] {
  const { items, nextCursor } = read({ ...query, limit: 200 });
  return [...items, ...(nextCursor === null ? [] : all(read, { cursor: nextCursor }))];
}

function sum(amounts: readonly Amount[]): number {
  return amounts.reduce((total, { amount }) => total + amount, 0);
}
