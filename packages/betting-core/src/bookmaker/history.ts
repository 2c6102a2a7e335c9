// A customer's ledger, in the names and units of `Bookmaker`.

import type { Book } from "../book.ts";
import { present } from "../kernel/base/present.ts";
import type { TransactionCause, TransactionView } from "../kernel/views.ts";
import { questionIdOf } from "./questions.ts";
import { dateOf } from "./times.ts";

import * as read from "./readers.ts";

const LIMIT_MAX = 200;

/** A page of the movements of a customer's money, newest first. */
export interface CustomerHistory {
  readonly items: readonly {
    readonly at: Date;
    /** This is an open list: a release may add to it. */
    readonly cause: TransactionCause | "allowance" | "season" | "subsidy";
    /** What the balance has gained. A stake is negative. */
    readonly amountCents: number;
    /** The balance afterwards. */
    readonly balanceCents: number;
    /** The ticket's id. */
    readonly bet?: string;
    readonly question?: string;
    readonly match?: string;
  }[];
  /** Pass it as `cursor` for the next page. It is null on the last one. */
  readonly nextCursor: number | null;
}

export function historyOf(book: Book, customer: unknown, page: unknown = {}): CustomerHistory {
  const userId = read.customer(customer, "history: customer");
  const { limit, cursor } = read.argumentOf("history", page, {
    limit: read.optional(read.count),
    cursor: (value, name) => read.optional(read.count)(value ?? undefined, name),
  });
  if (limit !== undefined && limit > LIMIT_MAX)
    throw new RangeError(`history: limit must be at most ${LIMIT_MAX}, not ${limit}.`);
  const { items, nextCursor } = book.transactions(userId, {
    ...present("limit", limit),
    ...present("cursor", cursor),
  });
  return { items: items.map((row) => itemOf(book, row)), nextCursor };
}

function itemOf(book: Book, row: TransactionView): CustomerHistory["items"][number] {
  const { gameId, betId, multipleId } = row;
  const fixtureId = gameId === undefined ? undefined : book.game(gameId)?.fixtureId;
  return {
    at: dateOf(row.at),
    cause: row.allowance ? "allowance" : row.season ? "season" : row.subsidy ? "subsidy" : row.cause,
    amountCents: row.amount,
    balanceCents: row.balance,
    ...(betId !== undefined && { bet: `single-${betId}` }),
    ...(multipleId !== undefined && { bet: `multiple-${multipleId}` }),
    ...(fixtureId === undefined
      ? gameId !== undefined && { question: questionIdOf(gameId) }
      : present("match", book.fixture(fixtureId)?.ref)),
  };
}
