// Reads what a round owes the wallet from the change feed. No call's result would do: a tick can pay, and a void can stake again.

import type { Book } from "../../book.ts";
import { trusted } from "../../kernel/base/units.ts";
import type { ChangeType, Position } from "../../queries/changes/change.ts";
import { listChanges, newestPosition } from "../../queries/changes/list-changes.ts";
import { poolOf } from "../../queries/pool-of.ts";
import { cursorOf, positionOf } from "../plans/changes.ts";
import { questionIdOf } from "../questions.ts";
import { findBet, ticketOf } from "../tickets.ts";
import type { Debit } from "./stakes.ts";
import { type BetRow, WalletError, type WalletSession } from "./wallet.ts";

const TAKES_STAKE: readonly ChangeType[] = ["betPlaced", "multiplePlaced", "subsidyPaid"];

export function endOfFeed(book: Book): string {
  return cursorOf(book, newestPosition(book));
}

/** @throws WalletError if the book and the wallet are not from the same commit */
export async function startOf(book: Book, session: WalletSession): Promise<Position> {
  const position = newestPosition(book);
  if (session.cursor === cursorOf(book, position)) return position;
  const mismatch = new WalletError(
    "The book and its wallet's tables are from different times, so nothing is written. Restore the whole database from one backup.",
  );
  // While the guard stands, every write has reached the wallet, and to catch up would pay it twice.
  if (await session.isGuarded()) throw mismatch;
  try {
    return positionOf(book, session.cursor);
  } catch {
    throw mismatch;
  }
}

/** @returns what each customer's wallet gains beyond the debits, and the bets that are new or have changed */
export function movementsSince(
  book: Book,
  position: Position,
  debits: ReadonlyMap<string, Debit>,
): { readonly amounts: Map<string, number>; readonly bets: BetRow[] } {
  const amounts = new Map<string, number>();
  const changed = new Set<string>();
  for (let page = { next: position, hasMore: true }; page.hasMore;) {
    const { items } = (page = listChanges(book, page.next, 1000));
    for (const { content } of items) {
      const { type, money, bet, multiple, game } = content;
      const betId = bet ? `single-${bet.id}` : multiple && `multiple-${multiple.id}`;
      const id = betId ?? (money && game && questionIdOf(trusted(game.id)));
      // The book's own deposits and withdrawals name neither a bet nor a question.
      if (id === undefined) continue;
      const debit = TAKES_STAKE.includes(type) ? debits.get(id) : undefined;
      if (debit === undefined) {
        if (betId !== undefined) changed.add(betId);
        if (money) amounts.set(money.userId, (amounts.get(money.userId) ?? 0) + money.amount);
      } else if (money?.userId !== debit.customer || money.amount !== -debit.cents)
        throw new Error(`the order of ${id} was changed while its stake was taken`);
    }
  }
  const placed = [...debits.keys()].filter((id) => debits.get(id)!.ticket !== undefined);
  const bets = Array.from(new Set([...placed, ...changed]), (id): BetRow => {
    const [bet, debit] = [findBet(book, id)!, debits.get(id)];
    const ticket = changed.has(id) ? ticketOf(book, bet, book.at) : debit!.ticket!;
    // A pool's odds follow the stakes of others, which do not update this row.
    const isPool = "gameId" in bet && poolOf(book, bet) !== undefined;
    const picks = ticket.picks.map(({ match, question, market, pick, odds }) => ({
      ...(question === undefined ? { match } : { question }),
      market,
      pick,
      odds: isPool ? null : odds,
    }));
    return { ...ticket, key: debit?.key, picks };
  });
  return { amounts, bets };
}
