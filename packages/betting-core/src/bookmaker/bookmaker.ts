// The book with plain values, in one process. `plans/` builds the commands of each call, and this applies them at once.

import type { Command, CommandOf, CommandType } from "../all-features/commands.ts";
import { decodeCommand, encodeCommand } from "../all-features/declared.ts";
import type { Applied, Outcome } from "../all-features/outcomes.ts";
import type { Book } from "../book.ts";
import type { Entry } from "../kernel/apply/apply.ts";
import type { RejectedOutcome } from "../kernel/base/rejected.ts";
import type { UnixMillis } from "../kernel/base/units.ts";
import { BookClock, type ClockOptions } from "./book-clock.ts";
import { type BookmakerEvent, customerAccount, eventsOf } from "./events.ts";
import { explainRefusal } from "./explain-refusal.ts";
import { type CustomerHistory, historyOf } from "./history.ts";
import type { Journal, JournalEntry } from "./journal.ts";
import { type ListQuery, ownOptions } from "./list-query.ts";
import { Listeners } from "./listeners.ts";
import { listBets, listBetsOn, listCustomers, listMatches, listQuestions } from "./lists.ts";
import { matchOf } from "./matches.ts";
import type {
  CombinedOrder,
  CustomerAccount,
  DetailedResult,
  HouseAccount,
  Match,
  MatchName,
  MatchOffer,
  MatchResult,
  MoneyOrder,
  SaleOrder,
  SettledMatch,
  SingleOrder,
  Ticket,
} from "./plain-values.ts";
import type {
  AnswerOrder,
  ChancePoint,
  LeaderboardRow,
  Position,
  PositionOrder,
  Question,
  QuestionName,
  QuestionOffer,
  QuestionResult,
  QuestionSaleOrder,
  SettledQuestion,
  SoldPosition,
} from "./question-values.ts";
import { type Context, type Plan, resultOf, transactionOf } from "./plan.ts";
import type { BookChanges } from "./plans/changes.ts";
import { currentSeason, seasonTick } from "./plans/play-money.ts";
import { chanceHistoryOf, listPositions } from "./positions.ts";
import { findGame, questionOf } from "./questions.ts";
import { quoteOf } from "./quote.ts";
import { bytesOfSnapshot } from "./snapshot-bytes.ts";
import { ticketNamed } from "./tickets.ts";
import { execute, type Executed, type Transaction } from "./transaction.ts";

import * as plans from "./plans/index.ts";
import * as read from "./readers.ts";

/**
 * A book that keeps its own time and counts its own entries. `openBookmaker` and `loadBookmaker` make one.
 *
 * Every act is done when its method returns. It throws a `TypeError` or a `RangeError` for a wrong argument, and a
 * `Refusal` if the book says no. No money has moved then.
 */
export class Bookmaker {
  readonly #core: Book;
  readonly #clock: BookClock;
  readonly #listeners: Listeners;
  readonly #journal: Journal | undefined;

  constructor(core: Book, clock: ClockOptions, journal?: Journal, listeners: Listeners = new Listeners()) {
    this.#listeners = listeners;
    this.#core = core;
    this.#clock = new BookClock(core, clock);
    this.#journal = journal;
  }

  /** The book behind it, for the queries that have no method here. Its odds are in ten-thousandths. */
  get core(): Book {
    this.#journal?.check();
    return this.#core;
  }

  /**
   * Offers a match. A second offer with its `id` moves its odds and its start, and opens new markets.
   *
   * @example
   * const book = openBookmaker();
   * const match = book.offerMatch({
   *   id: "derby", home: "Arsenal", away: "Chelsea", odds: { home: 2.1, draw: 3.4, away: 3.6 },
   *   markets: [{ type: "total", line: 2.5, odds: [1.9, 1.95] }],
   * });
   * console.log(match.markets[1]?.outcomes[0]?.pick); // Over 2.5
   */
  offerMatch(offer: MatchOffer): Match {
    return this.#run(plans.offerMatch, offer);
  }

  /**
   * Opens a question with any answers. Without `odds` it is a pool, in which the winners share all stakes.
   *
   * @example
   * const book = openBookmaker({ welcomeCents: 1000 });
   * const question = book.ask({ text: "Who is late?", answers: ["Dan", "Eve", "Nobody"] });
   * book.bet({ customer: "ann", question, pick: "Dan", stakeCents: 200 });
   * book.bet({ customer: "bob", question, pick: "Eve", stakeCents: 500 });
   * console.log(book.settle({ question, answer: "Dan" }).payouts[0]?.payoutCents); // 700
   */
  ask(offer: QuestionOffer): Question {
    return this.#run(plans.ask, offer);
  }

  /** Ends all betting on a question. */
  closeBetting(order: { readonly question: QuestionName }): Question;
  /** Ends all betting and selling on a match, because it begins now. */
  closeBetting(order: { readonly match: MatchName }): Match;
  closeBetting(order: object): Match | Question {
    return this.#run(plans.closeBetting, order);
  }

  /** Moves the end of the betting on a question without a result, and reopens it if it has closed. With null, it stays open until `closeBetting`. */
  extendBetting(order: {
    readonly question: QuestionName;
    readonly closesAt: Date | string | null;
  }): Question {
    return this.#run(plans.extendBetting, order);
  }

  /**
   * Tops a customer's money up to the book's `allowanceCents`, once in 24 hours. Open stakes count as their money.
   * `amountCents` is what they got. If that is 0, the allowance stays due.
   *
   * @example
   * const book = openBookmaker({ playMoney: true, allowanceCents: 1000 });
   * console.log(book.claimAllowance({ customer: "ann" }).amountCents); // 1000
   */
  claimAllowance(
    order: Pick<MoneyOrder, "customer" | "key">,
  ): CustomerAccount & { readonly amountCents: number } {
    return this.#run(plans.claimAllowance, order);
  }

  /**
   * Gives a customer points from the house's money, in a book with `playMoney`. A newcomer gets the welcome gift too.
   * Points do not count on the leaderboard, and cannot be spent on anything but bets. The `key` lasts permanently.
   *
   * @example
   * const book = openBookmaker({ playMoney: true });
   * console.log(book.credit({ customer: "ann", amountCents: 50, key: "stream-7" }).balanceCents); // 50
   */
  credit(order: MoneyOrder & { readonly reason?: string }): CustomerAccount {
    return this.#run(plans.credit, order);
  }

  /**
   * Starts the season with this number, in a book with `playMoney` and no open bets. Every balance becomes the welcome gift,
   * or without one the allowance. A retry with the same number changes nothing.
   *
   * @returns the number of the current season
   */
  startSeason(order: { readonly season: number }): number {
    return this.#run(plans.startSeason, order);
  }

  /** The number of the current season. A book begins in season 1. */
  season(): number {
    return currentSeason(this.core);
  }

  /** Pays money into a customer's account. A book that has taken a deposit cannot have seasons. */
  deposit(order: MoneyOrder): CustomerAccount {
    return this.#run(plans.deposit, order);
  }

  /** Pays money out of a customer's account. */
  withdraw(order: MoneyOrder): CustomerAccount {
    return this.#run(plans.withdraw, order);
  }

  /**
   * Says what a bet of this stake would get now. Moving odds are lower for a larger stake, so show these, and pass the result to
   * `bet` as `quote`. In a pool the odds are null, and the payout is an estimate.
   *
   * @throws Refusal if no customer could place this bet
   * @example
   * const book = openBookmaker();
   * const question = book.ask({ text: "Will it rain?", answers: ["Yes", "No"], odds: "moving" });
   * console.log(book.quote({ question, pick: "Yes", stakeCents: 1000 }).odds); // 1.88
   */
  quote(
    order:
      | Pick<AnswerOrder, "question" | "pick" | "stakeCents">
      | Pick<SingleOrder, "match" | "pick" | "market" | "stakeCents">,
  ): { readonly odds: number | null; readonly potentialPayoutCents: number } {
    const quote = quoteOf(this.core, order, this.#now());
    if ("code" in quote) throw explainRefusal(this.core, this.#clock, quote);
    return quote;
  }

  /** Takes a bet on an answer to a question. The stake leaves the customer's balance. */
  bet(order: AnswerOrder): Ticket;
  /** Takes a bet on one pick. The stake leaves the customer's balance. */
  bet(order: SingleOrder): Ticket;
  bet(order: SingleOrder | AnswerOrder): Ticket {
    return this.#run(plans.bet, order);
  }

  /**
   * Takes an accumulator or a system, with one pick from each match.
   *
   * @example
   * const book = openBookmaker({ welcomeCents: 1000 });
   * const odds = { home: 2, draw: 3.4, away: 3.6 };
   * const picks = [
   *   { match: book.offerMatch({ home: "Arsenal", away: "Chelsea", odds }), pick: "home" },
   *   { match: book.offerMatch({ home: "Leeds", away: "Fulham", odds }), pick: "draw" },
   * ];
   * console.log(book.combine({ customer: "ann", picks, stakeCents: 100 }).potentialPayoutCents); // 680
   */
  combine(order: CombinedOrder): Ticket {
    return this.#run(plans.combine, order);
  }

  /** What `sell` would pay now, in cents. It throws the refusal that `sell` would. */
  salePrice(
    order:
      | Pick<SaleOrder, "customer" | "bet" | "stakeCents">
      | Omit<PositionOrder, "priceCents" | "key">
      | Omit<QuestionSaleOrder, "priceCents" | "key">,
  ): number {
    return this.#run(plans.salePrice, order);
  }

  /**
   * Sells a position, or a part of it, in one write.
   *
   * @example
   * const book = openBookmaker({ welcomeCents: 10_000 });
   * const offer = { text: "Will it rain?", answers: ["Yes", "No"], odds: "moving" } as const;
   * const question = book.ask({ ...offer, creator: "ann", subsidyCents: 500 });
   * const position = { customer: "bob", question, pick: "Yes" };
   * book.bet({ ...position, stakeCents: 1000 });
   * console.log(book.sell({ ...position, priceCents: book.salePrice(position) }).priceCents); // 999
   */
  sell(order: PositionOrder): SoldPosition;
  /** Sells all that a customer holds on a question, in one write. */
  sell(order: QuestionSaleOrder): SoldPosition;
  /** Sells a customer's open bet back to the house for its `salePriceCents`, or a part of it for its `salePrice`. */
  sell(order: SaleOrder): Ticket;
  sell(order: object): Ticket | SoldPosition {
    return this.#run(plans.sell, order);
  }

  /** Pays the bets on a question, and says who won what. Another answer with a `reason` corrects the result. */
  settle(result: QuestionResult): SettledQuestion;
  /** Decides a match by its winner, its sets or its score after overtime, as its sport and its markets need. */
  settle(result: DetailedResult): SettledMatch;
  /**
   * Decides all markets of a match by its score, and pays the bets. The same score again changes nothing. Another
   * score with a `reason` corrects the result, and takes back what was paid wrongly.
   */
  settle(result: MatchResult): SettledMatch;
  settle(result: DetailedResult | QuestionResult): SettledMatch | SettledQuestion {
    return this.#run(plans.settle, result);
  }

  /** Returns the stakes on a question, and undoes its sales. After a result it needs a `reason`, and takes the payouts back. */
  callOff(order: {
    readonly question: QuestionName;
    readonly reason?: string;
    readonly undoCorrection?: number;
  }): Question;
  /**
   * Returns the stakes on a match that is not played. A combined bet goes on without it. After a result it needs a `reason`.
   * If a side has retired, name the `winner`, so that the bets on the winner are paid.
   */
  callOff(order: {
    readonly match: MatchName;
    readonly winner?: string;
    readonly reason?: string;
    readonly undoCorrection?: number;
  }): Match;
  callOff(order: object): Match | Question {
    return this.#run(plans.callOff, order);
  }

  /**
   * Calls the listener with each change of odds, bets, balances and results, in order, and only once its act is stored and has
   * returned. If the listener throws, the error goes to the console, and nothing else changes.
   *
   * @returns the function that ends the subscription
   * @example
   * const book = openBookmaker();
   * book.subscribe((event) => {
   *   if (event.type === "balance") console.log(event.account.balanceCents); // 5000
   * });
   * book.deposit({ customer: "ann", amountCents: 5000 });
   */
  subscribe(listener: (event: BookmakerEvent) => unknown): () => void {
    return this.#listeners.add(listener);
  }

  /**
   * Reads the change feed: every movement of money and every result, oldest first. Unlike a listener, it misses nothing
   * across a crash. Without a cursor it starts at the beginning, and with `"now"` at the end. `limit` is 100 by default, and at most 1000.
   *
   * @throws RangeError if the cursor is not from this book's history, as after restoring an older backup
   * @example
   * const book = openBookmaker();
   * const { nextCursor } = book.changes({ cursor: "now" });
   * book.deposit({ customer: "ann", amountCents: 5000 });
   * console.log(book.changes({ cursor: nextCursor }).items.at(-1)?.amountCents); // 5000
   */
  changes(query?: { readonly cursor?: string | null | undefined; readonly limit?: number }): BookChanges {
    return this.#run(plans.changes, query);
  }

  /**
   * Switches the book to a newer version of the rules, by default the newest. Cash-out prices may change, and releases
   * that lack this version cannot open the book afterwards. A book in a file, a storage or a cluster does that by itself
   * after a week.
   *
   * @returns the book's version, which never goes down
   */
  upgrade(version?: number): number {
    return this.#run(plans.upgrade, version);
  }

  /** Shows a customer's money. A newcomer's welcome gift shows only in `availableCents`. */
  account(customer: string): CustomerAccount {
    return customerAccount(this.core, read.customer(customer, "account: customer"), this.#now());
  }

  /** Lists the movements of a customer's money, newest first. `limit` is 50 by default, and at most 200. */
  history(
    customer: string,
    page?: { readonly limit?: number; readonly cursor?: number | null | undefined },
  ): CustomerHistory {
    return historyOf(this.core, customer, page);
  }

  /** Shows the house's money. */
  house(): HouseAccount {
    const { house, escrow, balances } = this.core.totals();
    return { freeCents: house, tiedUpCents: escrow, customersCents: balances };
  }

  /** Returns undefined if there is no such match. */
  findMatch(match: MatchName): Match | undefined {
    const fixture = this.core.fixture(read.id(match, "findMatch: match"));
    return fixture && matchOf(this.core, fixture, this.#now());
  }

  /** Lists a page of matches, earliest start first. */
  matches(query: ListQuery<Match["status"]> | { readonly limit?: number }): Match[];
  /** Lists all matches, earliest start first. */
  matches(): Match[];
  matches(query?: unknown): Match[] {
    return listMatches(this.core, query, this.#now());
  }

  /** Returns undefined if there is no such question. */
  findQuestion(question: QuestionName): Question | undefined {
    const game = findGame(this.core, read.id(question, "findQuestion: question"));
    return game && questionOf(this.core, game, this.#now());
  }

  /** Lists how the chances of a question with moving odds have changed, oldest first, in at most 1000 points. */
  chanceHistory(question: QuestionName): ChancePoint[];
  chanceHistory(question: QuestionName, query?: unknown): ChancePoint[] {
    return chanceHistoryOf(this.core, question, query);
  }

  /**
   * Lists what a customer holds on the questions with moving odds that have no result, or on one of them. An answer that
   * they have sold out of stays in the list with its profit, as long as they hold another answer of its question.
   */
  positions(customer: string, query?: { readonly question?: QuestionName }): Position[] {
    return listPositions(this.core, customer, query, this.#now());
  }

  /** Lists a page of questions, newest first. */
  questions(query: ListQuery<Question["status"]> | Omit<ListQuery<Question["status"]>, "after">): Question[];
  /** Lists all questions, newest first. */
  questions(): Question[];
  questions(query?: unknown): Question[] {
    return listQuestions(this.core, query, this.#now());
  }

  /** Lists a page of the customers' names, sorted. `after` is the last name of the previous page. */
  customers(query: { readonly limit?: number; readonly after?: string | null | undefined }): string[];
  /** Lists the names of all customers, sorted. */
  customers(): string[];
  customers(query?: unknown): string[] {
    return listCustomers(this.core, query);
  }

  /** Ranks the customers by their profit in one season, or lists only the first `limit` rows. */
  leaderboard(query: { readonly season?: number; readonly limit?: number }): LeaderboardRow[];
  /** Ranks the customers by their profit over all time. A customer appears once one of their bets is decided. */
  leaderboard(): LeaderboardRow[];
  leaderboard(query?: unknown): LeaderboardRow[] {
    const { core } = this;
    const given = ownOptions("leaderboard", query, ["season", "limit"]);
    const season = read.optional(read.count)(given["season"], "leaderboard: season");
    const limit = read.optional(read.count)(given["limit"], "leaderboard: limit");
    const current = currentSeason(core);
    if (season !== undefined && season > current)
      throw new RangeError(
        `leaderboard: there is no season ${season} yet. The book is in season ${current}.`,
      );
    const table = season === undefined || current === 1 ? core.results.table() : core.club.table(season);
    return table.slice(0, limit).map(({ rank, userId, result, staked, bets }) => ({
      rank: rank!,
      customer: userId,
      profitCents: result,
      stakeCents: staked,
      bets,
    }));
  }

  /** Lists the single bets on a question or a match, newest first. */
  betsOn(
    subject: ({ readonly question: QuestionName } | { readonly match: MatchName }) &
      ListQuery<Ticket["status"]>,
  ): Ticket[];
  betsOn(subject: unknown, query?: unknown): Ticket[] {
    ownOptions("The second argument of betsOn", query, []);
    return listBetsOn(this.core, subject, this.#now());
  }

  /** Shows what has become of a bet. It returns undefined if there is none. */
  findBet(bet: string | { readonly id: string }): Ticket | undefined {
    return ticketNamed(this.core, read.id(bet, "findBet: bet"), this.#now());
  }

  /** Lists a page of a customer's bets, newest first. */
  bets(customer: string, query: ListQuery<Ticket["status"]> | { readonly limit?: number }): Ticket[];
  /** Lists all bets of a customer, newest first. */
  bets(customer: string): Ticket[];
  bets(customer: string, query?: unknown): Ticket[] {
    return listBets(this.core, customer, query, this.#now());
  }

  /** Returns the whole book, as it is at the call, for `loadBookmaker`. The bytes have checksums. */
  async save(...none: []): Promise<Uint8Array<ArrayBuffer>> {
    if (none.length > 0)
      throw new TypeError(
        "save takes no argument, and writes no file: await writeFile(file, await book.save()).",
      );
    return await bytesOfSnapshot(this.core.snapshot());
  }

  /**
   * Applies any of the book's commands as the next entry, for an act that has no method here. Its values are in the
   * book's own units.
   *
   * @throws Refusal; CodecError for a value that no log could hold
   */
  apply<Type extends CommandType>(command: CommandOf<Type>): Exclude<Outcome<Type>, RejectedOutcome> {
    return this.#run(plans.apply, command) as Exclude<Outcome<Type>, RejectedOutcome>;
  }

  #run<Argument, Result>(
    planOf: (before: Context, argument: Argument) => Plan<Result>,
    argument: Argument,
  ): Result {
    const context = { book: this.core, now: this.#now(), clock: this.#clock };
    const plan = planOf(context, argument);
    const transaction = transactionOf(plan, context);
    if (transaction === undefined) return resultOf(plan, context);
    // A crash may have interrupted the start of a season.
    this.#finishSeason(context.now);
    const executed = this.#write(transaction, context.now);
    this.#finishSeason(context.now);
    return resultOf(plan, context, executed);
  }

  #finishSeason(at: UnixMillis): void {
    for (let tick = seasonTick(this.#core); tick; tick = seasonTick(this.#core)) this.#write(tick, at);
  }

  #write(transaction: Transaction, at: UnixMillis): Executed {
    const executed = this.#execute(transaction, at);
    if (!this.#listeners.isEmpty) {
      const events = eventsOf(this.#core, executed.events.flat(), at);
      this.#listeners.tell(events, this.#journal?.stored?.() ?? Promise.resolve());
    }
    return executed;
  }

  #execute(transaction: Transaction, at: UnixMillis): Executed {
    const [book, journal] = [this.#core, this.#journal];
    if (journal === undefined) return execute(book, transaction, at);
    journal.beforeWrite?.();
    const entries: JournalEntry[] = [];
    const apply = (command: Command, entry: Required<Entry>): Applied => {
      // The book gets exactly what it will get when the journal is read again.
      const bytes = encodeCommand(command);
      const applied = book.apply(decodeCommand(bytes), entry);
      entries.push({ ...entry, command: bytes });
      return applied;
    };
    const { index } = book;
    try {
      const executed = execute(book, transaction, at, apply);
      const ofWeek = journal.week.afterWrite(book, index, true);
      if (ofWeek === undefined) return executed;
      return { ...executed, events: [...executed.events, ...execute(book, ofWeek, at, apply).events] };
    } finally {
      // A refusal is kept too, because its key must get the same answer again.
      journal.keep(entries);
    }
  }

  #now(): UnixMillis {
    return this.#clock.now();
  }
}
