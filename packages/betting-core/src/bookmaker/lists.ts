// The lists of `Bookmaker` that have pages and a `status`. A page begins after an item, so new items do not shift it.

import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import type { MultipleView } from "../features/multiples/views.ts";
import { BET_STATUSES, CAUSE } from "../kernel/base/codes.ts";
import { present } from "../kernel/base/present.ts";
import { FACTS_STATES, type FixtureState } from "../kernel/base/refusal-details.ts";
import { trusted, type UnixMillis } from "../kernel/base/units.ts";
import type { BetDetailView, GameView } from "../kernel/views.ts";
import { allOf } from "./all-of.ts";
import { notInList, ownOptions, readListQuery, STATUSES } from "./list-query.ts";
import { fixtureNamed, matchOf } from "./matches.ts";
import type { Match, Ticket } from "./plain-values.ts";
import type { Question } from "./question-values.ts";
import { findGame, gameNamed, namesQuestion, questionOf } from "./questions.ts";
import { findBet, ticketOf } from "./tickets.ts";

import * as read from "./readers.ts";

type Bet = BetDetailView | MultipleView;

/** Earliest start first. */
export function listMatches(book: Book, query: unknown, now: number): Match[] {
  const { status, limit, after } = readListQuery("matches", query, STATUSES);
  const last = itemNamed("matches", after, (id) => book.fixture(id));
  // The book keeps an order for each state, so a page of coming matches does not read the finished ones.
  const found = statesOf(status).flatMap((state) =>
    allOf((page) => {
      const from = { ...present("state", state), ...present("cursor", last?.id) };
      const { items, nextCursor } = book.fixtures({ ...from, ...page });
      const matches = items.map((fixture) => ({ fixture, match: matchOf(book, fixture, now) }));
      return { items: matches.filter(({ match }) => match.status === (status ?? match.status)), nextCursor };
    }, limit),
  );
  return found
    .sort(({ fixture: one }, { fixture: other }) => one.startsAt - other.startsAt || one.id - other.id)
    .slice(0, limit)
    .map(({ match }) => match);
}

function statesOf(status: Match["status"] | undefined): readonly (FixtureState | undefined)[] {
  if (status === undefined) return [undefined];
  if (status === "settled") return ["final"];
  if (status === "calledOff") return ["abandoned"];
  return ["scheduled", ...FACTS_STATES.filter((state) => state !== "final" && state !== "abandoned")];
}

/** Sorted by name. */
export function listCustomers(book: Book, query: unknown): string[] {
  const given = ownOptions("customers", query, ["limit", "after"]);
  const limit = read.optional(read.count)(given["limit"], "customers: limit");
  const after = read.optional(read.customer)(given["after"] || undefined, "customers: after");
  const names = [...book.userIds()].sort();
  const start = after === undefined ? 0 : names.indexOf(after) + 1;
  if (after !== undefined && start === 0) throw notInList("customers", after);
  return names.slice(start).slice(0, limit);
}

/** Newest first. */
export function listQuestions(book: Book, query: unknown, now: number): Question[] {
  const { status, limit, after } = readListQuery("questions", query, STATUSES);
  const last = itemNamed("questions", after, (id) => findGame(book, id));
  // The book can skip most games by itself. Which of its open ones still take bets depends on the time.
  const stored: GameView["status"] | undefined =
    status === "calledOff" ? "voided" : status === "closed" ? undefined : status;
  const from = { standalone: true, ...present("status", stored), ...present("cursor", last?.id) };
  return allOf((page) => {
    const { items, nextCursor } = book.games({ ...from, ...page });
    const questions = items.map((game) => questionOf(book, game, now));
    return { items: questions.filter((each) => each.status === (status ?? each.status)), nextCursor };
  }, limit);
}

/** A customer's singles and multiples, newest first. */
export function listBets(book: Book, customer: unknown, query: unknown, now: UnixMillis): Ticket[] {
  const { status, limit, after } = readListQuery("bets", query, BET_STATUSES);
  const userId = read.customer(customer, "bets: customer");
  const last = itemNamed("bets", after, (id) => {
    const bet = findBet(book, id);
    return bet?.userId === userId ? bet : undefined;
  });
  const state = stateOf.get(book)!;
  const rowOf = (bet: Bet): number =>
    isSingle(bet) ? state.bets.posting.get(bet.id) : state.multiples.read(bet.id)!.firstRow;
  const own = { userId, ...present("status", status) };
  const end = last && rowOf(last);
  const singles = allOf((page) => book.bets({ ...own, ...present("cursor", end), ...page }), limit);
  const multiplesAfter = (cursor: number | undefined): MultipleView[] =>
    allOf((page) => book.multiples.list({ ...own, ...present("cursor", cursor), ...page }), limit);
  // The list of multiples can go on only after one of its own items.
  const first = last && isSingle(last) ? multipleBefore(book, end!) : undefined;
  const multiples = first === null ? [] : [...(first ? [first] : []), ...multiplesAfter((first ?? last)?.id)];
  return [...singles, ...multiples.filter((bet) => bet.status === (status ?? bet.status))]
    .map((bet) => ({ bet, row: rowOf(bet) }))
    .sort((one, other) => other.row - one.row)
    .slice(0, limit)
    .map(({ bet }) => ticketOf(book, bet, now));
}

/** Walks back along the account's ledger from that row, to its newest multiple before it. */
function multipleBefore(book: Book, from: number): MultipleView | null {
  const { ledger, multiples, newestMultiples } = stateOf.get(book)!;
  const newest = newestMultiples.get(ledger.account.get(from))?.id;
  if (newest === undefined) return null;
  if (multiples.read(newest)!.firstRow < from) return book.multiples.get(newest)!;
  for (let row = from; row > 0; row = ledger.previous.get(row))
    if (ledger.cause.get(row) === CAUSE.multipleStake) return book.multiples.get(ledger.reference.get(row))!;
  return null;
}

function isSingle(bet: Bet): bet is BetDetailView {
  return "gameId" in bet;
}

/** The singles on a question or a match, newest first. */
export function listBetsOn(book: Book, subject: unknown, now: UnixMillis): Ticket[] {
  const options = {
    limit: read.optional(read.count),
    status: read.optional(read.oneOf(BET_STATUSES)),
    after: (value: unknown, name: string) =>
      read.optional(read.id)(value === "" ? undefined : (value ?? undefined), name),
  };
  const { limit, status, after, ...named } = namesQuestion(subject)
    ? read.argumentOf("betsOn", subject, { question: read.id, ...options })
    : read.argumentOf("betsOn", subject, { match: read.id, ...options });
  const gameIds =
    "question" in named ? [gameNamed(book, named.question).id] : fixtureNamed(book, named.match).gameIds;
  const last = itemNamed("betsOn", after, (id) => {
    const bet = findBet(book, id);
    return bet !== undefined && isSingle(bet) && gameIds.includes(bet.gameId) ? bet : undefined;
  });
  const from = {
    ...present("status", status),
    ...present("to", last && trusted<UnixMillis>(last.placedAt + 1)),
  };
  return gameIds
    .flatMap((gameId) =>
      allOf((page) => {
        const cursor = present("cursor", last?.gameId === gameId ? last.id : undefined);
        const { items, nextCursor } = book.bets({ gameId, ...from, ...cursor, ...page });
        return { items: items.filter(({ id }) => last === undefined || id < last.id), nextCursor };
      }, limit),
    )
    .sort((one, other) => other.id - one.id)
    .slice(0, limit)
    .map((bet) => ticketOf(book, bet, now));
}

/** @throws RangeError if `after` is given, and is no item of the list */
function itemNamed<Item>(
  method: string,
  after: string | undefined,
  find: (id: string) => Item | undefined,
): Item | undefined {
  if (after === undefined) return undefined;
  const item = find(after);
  if (item === undefined) throw notInList(method, after);
  return item;
}
