// The book with plain values. Each method checks its plain values, and makes one of the book's commands from them.

import type { Command, CommandOf, CommandType } from "../all-features/commands.ts";
import { decodeCommand, encodeCommand } from "../all-features/declared.ts";
import type { BookEvent } from "../all-features/events.ts";
import type { AcceptedOutcome, Applied, Outcome } from "../all-features/outcomes.ts";
import type { Book } from "../book.ts";
import type { FixtureView } from "../features/matches/views.ts";
import { checkCommand } from "../input/check-command.ts";
import { wrong } from "../kernel/base/arguments.ts";
import { present } from "../kernel/base/present.ts";
import type { Facts } from "../kernel/base/refusal-details.ts";
import { isRefusal, type RejectedOutcome } from "../kernel/base/rejected.ts";
import type { Rejection } from "../kernel/base/rejections.ts";
import {
  type GameId,
  type LogIndex,
  type MinorUnits,
  SYSTEM,
  trusted,
  type UnixMillis,
} from "../kernel/base/units.ts";
import { BOOK_VERSION } from "../kernel/base/versions.ts";
import type { BetDetailView, GameView } from "../kernel/views.ts";
import { allOf } from "./all-of.ts";
import { BookClock, type ClockOptions, mayComeFromTime } from "./book-clock.ts";
import { type BookmakerEvent, customerAccount, eventsOf } from "./events.ts";
import type { Journal, JournalEntry } from "./journal.ts";
import { Listeners } from "./listeners.ts";
import { finalFacts, namedWinner } from "./match-facts.ts";
import { fixtureNamed, matchOf, offerCommand, outcomeNamed, startCommand } from "./matches.ts";
import { payoutsOf } from "./payouts.ts";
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
  LeaderboardRow,
  Question,
  QuestionName,
  QuestionOffer,
  QuestionResult,
  SettledQuestion,
} from "./question-values.ts";
import {
  answerBetCommand,
  askCommand,
  findGame,
  gameNamed,
  namesQuestion,
  questionOf,
  readAnswers,
  verdictOf,
} from "./questions.ts";
import { movedByOwnStake, quoteOf } from "./quote.ts";
import { Refusal, refusedAgain } from "./refusal.ts";
import { bytesOfSnapshot } from "./snapshot-bytes.ts";
import { partNamed, ticketNamed, ticketOf } from "./tickets.ts";
import { NO_START } from "./times.ts";

import * as read from "./readers.ts";

const REASON_MAX = 500;
const TICK = { type: "expire", actor: SYSTEM } as const;

/**
 * A book that keeps its own time and counts its own entries. `openBookmaker` and `loadBookmaker` make one.
 *
 * Every act is done when its method returns. It throws a `TypeError` or a `RangeError` for a wrong argument, and a
 * `Refusal` if the book says no. No money has moved then.
 */
export class Bookmaker {
  readonly #core: Book;
  readonly #clock: BookClock;
  readonly #listeners = new Listeners();
  readonly #journal: Journal | undefined;

  constructor(core: Book, clock: ClockOptions, journal?: Journal) {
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
    const now = this.#now();
    const { ref, command } = offerCommand(this.core, offer, this.#clock);
    if (command !== undefined) this.#accept(command, now);
    return this.#match(ref, now);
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
    const now = this.#now();
    return this.#question(this.#accept<"createGame">(askCommand(this.core, offer), now).gameId, now);
  }

  /** Ends all betting on a question. */
  closeBetting(order: { readonly question: QuestionName }): Question;
  /** Ends all betting and selling on a match, because it begins now. */
  closeBetting(order: { readonly match: MatchName }): Match;
  closeBetting(order: object): Match | Question {
    if (namesQuestion(order)) return this.#closeQuestion(this.#gameIn("closeBetting", order), this.#now());
    const { match } = read.argumentOf("closeBetting", order, { match: read.id });
    const now = this.#now();
    this.#start(fixtureNamed(this.core, match), now);
    return this.#match(match, now);
  }

  /** Pays money into a customer's account. */
  deposit(order: MoneyOrder): CustomerAccount {
    return this.#moveMoney("deposit", order);
  }

  /** Pays money out of a customer's account. */
  withdraw(order: MoneyOrder): CustomerAccount {
    return this.#moveMoney("withdraw", order);
  }

  /**
   * Says what a bet of this stake would get now. Moving odds are lower for a larger stake, so show these, and pass them to
   * `bet` as `odds`. In a pool the odds are null, and the payout is an estimate.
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
    if ("code" in quote) throw this.#refusal(quote);
    return quote;
  }

  /** Takes a bet on an answer to a question. The stake leaves the customer's balance. */
  bet(order: AnswerOrder): Ticket;
  /** Takes a bet on one pick. The stake leaves the customer's balance. */
  bet(order: SingleOrder): Ticket;
  bet(order: SingleOrder | AnswerOrder): Ticket {
    if (namesQuestion(order)) return this.#placeBet(answerBetCommand(this.core, order));
    const { customer, key, stakeCents, odds, ...pick } = read.argumentOf("bet", order, {
      customer: read.customer,
      ...pickReaders(),
      stakeCents: read.cents,
      key: read.key,
    });
    return this.#placeBet({
      type: "placeBet",
      actor: customer,
      ...present("key", key),
      ...outcomeNamed(this.core, pick),
      stake: stakeCents,
      odds: odds ?? read.LOWEST_ODDS,
      accept: "better",
    });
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
    const { customer, key, picks, stakeCents, folds } = read.argumentOf("combine", order, {
      customer: read.customer,
      picks: read.list(read.object(pickReaders()), "a list of { match, pick }"),
      stakeCents: read.cents,
      folds: read.optional(read.list(read.count, "a list, such as [2] for every two of the picks")),
      key: read.key,
    });
    if (picks.length < 2)
      throw new RangeError("combine: picks must have two picks at least. For one, call bet.");
    const now = this.#now();
    const { multipleId } = this.#accept<"placeMultiple">(
      {
        type: "placeMultiple",
        actor: customer,
        ...present("key", key),
        legs: picks.map((pick) => ({
          picks: [outcomeNamed(this.core, pick)],
          odds: pick.odds ?? read.LOWEST_ODDS,
        })),
        stake: stakeCents,
        ...present("folds", folds),
        accept: "better",
      },
      now,
    );
    return ticketOf(this.core, this.core.multiples.get(multipleId)!, now);
  }

  /** What `sell` would pay now, in cents. It throws the refusal that `sell` would. */
  salePrice(order: Pick<SaleOrder, "customer" | "bet" | "stakeCents">): number {
    const { customer, bet, stakeCents } = read.argumentOf("salePrice", order, {
      customer: read.customer,
      bet: read.id,
      stakeCents: read.optional(read.cents),
    });
    const { isSingle, number, stake } = partNamed(this.core, "salePrice", bet, stakeCents);
    const seller = isSingle ? this.core : this.core.multiples;
    const quote = seller.cashOutPrice(number, customer, this.#now(), undefined, stake);
    if ("code" in quote) throw this.#refusal(quote);
    return quote.price;
  }

  /** Sells a customer's open bet back to the house for its `salePriceCents`, or a part of it for its `salePrice`. */
  sell(order: SaleOrder): Ticket {
    const { customer, key, bet, stakeCents, priceCents } = read.argumentOf("sell", order, {
      customer: read.customer,
      bet: read.id,
      stakeCents: read.optional(read.cents),
      priceCents: read.optional(read.cents),
      key: read.key,
    });
    const named = partNamed(this.core, "sell", bet, stakeCents);
    const now = this.#now();
    const price = priceCents ?? trusted<MinorUnits>(1);
    const part = present("stake", named.stake);
    const sale = { actor: customer, ...present("key", key), ...part, price, accept: "better" } as const;
    if (named.isSingle) this.#accept({ type: "cashOut", betId: named.number, ...sale }, now);
    else this.#accept({ type: "cashOutMultiple", multipleId: named.number, ...sale }, now);
    return ticketNamed(this.core, bet, now)!;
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
    if (namesQuestion(result)) return this.#settleQuestion(result);
    const { match, reason, ...told } = read.argumentOf("settle", result, {
      match: read.id,
      score: (value, name) =>
        (result.winner ?? result.sets) === undefined
          ? read.score(value, name)
          : read.optional(read.score)(value, name),
      halfTime: read.optional(read.score),
      scoreAfterOvertime: read.optional(read.score),
      sets: read.optional(read.score),
      winner: read.optional(read.text),
      reason: readReason,
    });
    const settled = this.#record(match, finalFacts(fixtureNamed(this.core, match), told), reason);
    return { ...settled, payouts: payoutsOf(this.#singlesOn(fixtureNamed(this.core, match).gameIds)) };
  }

  /** Returns the stakes on a question that has no result yet. */
  callOff(order: { readonly question: QuestionName }): Question;
  /**
   * Returns the stakes on a match that is not played. A combined bet goes on without it. After a result it needs a `reason`.
   * If a side has retired, name the `winner`, so that the bets on the winner are paid.
   */
  callOff(order: { readonly match: MatchName; readonly winner?: string; readonly reason?: string }): Match;
  callOff(order: object): Match | Question {
    if (namesQuestion(order)) {
      const gameId = this.#gameIn("callOff", order).id;
      const now = this.#now();
      this.#accept({ type: "voidGame", actor: SYSTEM, gameId }, now);
      return this.#question(gameId, now);
    }
    const { match, winner, reason } = read.argumentOf("callOff", order, {
      match: read.id,
      winner: read.optional(read.text),
      reason: readReason,
    });
    return this.#record(
      match,
      { state: "abandoned", ...namedWinner("callOff", fixtureNamed(this.core, match), winner) },
      reason,
    );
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

  /** Shows a customer's money. Somebody who has done nothing yet has none. */
  account(customer: string): CustomerAccount {
    return customerAccount(this.core, read.customer(customer, "account: customer"), this.#now());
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

  /** Lists all matches, earliest start first. */
  matches(): Match[] {
    const now = this.#now();
    return allOf((page) => this.core.fixtures(page)).map((fixture) => matchOf(this.core, fixture, now));
  }

  /** Returns undefined if there is no such question. */
  findQuestion(question: QuestionName): Question | undefined {
    const game = findGame(this.core, read.id(question, "findQuestion: question"));
    return game && questionOf(game, this.#now());
  }

  /** Lists all questions, newest first. */
  questions(): Question[] {
    const now = this.#now();
    return allOf((page) => this.core.games({ standalone: true, ...page })).map((game) =>
      questionOf(game, now),
    );
  }

  /** Lists the names of all customers, sorted. */
  customers(): string[] {
    return [...this.core.userIds()].sort();
  }

  /** Ranks the customers by their profit. A customer appears once one of their bets is decided. */
  leaderboard(): LeaderboardRow[] {
    return this.core.results.table().map(({ rank, userId, result, staked, bets }) => ({
      rank: rank!,
      customer: userId,
      profitCents: result,
      stakeCents: staked,
      bets,
    }));
  }

  /** Lists the single bets on a question or a match, newest first. */
  betsOn(subject: { readonly question: QuestionName } | { readonly match: MatchName }): Ticket[] {
    const gameIds = namesQuestion(subject)
      ? [this.#gameIn("betsOn", subject).id]
      : fixtureNamed(this.core, read.argumentOf("betsOn", subject, { match: read.id }).match).gameIds;
    const now = this.#now();
    return this.#singlesOn(gameIds)
      .sort((one, other) => other.id - one.id)
      .map((bet) => ticketOf(this.core, bet, now));
  }

  /** Shows what has become of a bet. It returns undefined if there is none. */
  findBet(bet: string | { readonly id: string }): Ticket | undefined {
    return ticketNamed(this.core, read.id(bet, "findBet: bet"), this.#now());
  }

  /** Lists all bets of a customer, newest first. */
  bets(customer: string): Ticket[] {
    const userId = read.customer(customer, "bets: customer");
    const now = this.#now();
    const singles = allOf((page) => this.core.bets({ userId, ...page }));
    const multiples = allOf((page) => this.core.multiples.list({ userId, ...page }));
    return [...singles, ...multiples]
      .sort((one, other) => other.index - one.index)
      .map((bet) => ticketOf(this.core, bet, now));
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
    checkCommand(command);
    const logged = decodeCommand(encodeCommand(command)) as CommandOf<Type>;
    return this.#apply<Type>(logged, this.#now()) as Exclude<Outcome<Type>, RejectedOutcome>;
  }

  #moveMoney(type: "deposit" | "withdraw", order: MoneyOrder): CustomerAccount {
    const readers = { customer: read.customer, amountCents: read.cents, key: read.key };
    const { customer, amountCents, key } = read.argumentOf(type, order, readers);
    this.#accept({ type, actor: customer, ...present("key", key), amount: amountCents }, this.#now());
    return this.account(customer);
  }

  #placeBet(command: CommandOf<"placeBet">): Ticket {
    const now = this.#now();
    const { bet } = this.#accept<"placeBet">(command, now);
    return ticketOf(this.core, this.core.bet(bet.id)!, now);
  }

  #singlesOn(gameIds: readonly GameId[]): BetDetailView[] {
    return gameIds.flatMap((gameId) => allOf((page) => this.core.bets({ gameId, ...page })));
  }

  #gameIn(method: string, order: object): GameView {
    return gameNamed(this.core, read.argumentOf(method, order, { question: read.id }).question);
  }

  #closeQuestion({ id: gameId, status }: GameView, now: UnixMillis): Question {
    if (status === "open" || status === "suspended")
      this.#accept({ type: "closeGame", actor: SYSTEM, gameId }, now);
    return this.#question(gameId, now);
  }

  #settleQuestion(result: QuestionResult): SettledQuestion {
    const { question, answer, reason } = read.argumentOf("settle", result, {
      question: read.id,
      answer: readAnswers,
      reason: readReason,
    });
    const game = gameNamed(this.core, question);
    const verdict = { actor: SYSTEM, gameId: game.id, ...verdictOf(game, answer) };
    const now = this.#now();
    const { status } = this.#closeQuestion(game, now);
    if (reason === undefined || status === "closed") this.#accept({ type: "settleGame", ...verdict }, now);
    else this.#accept({ type: "resettleGame", ...verdict, reason, voided: status === "calledOff" }, now);
    return { ...this.#question(game.id, now), payouts: payoutsOf(this.#singlesOn([game.id])) };
  }

  #question(gameId: GameId, now: UnixMillis): Question {
    return questionOf(this.core.game(gameId)!, now);
  }

  #record(match: string, facts: Facts, reason: string | undefined): Match {
    const fixture = fixtureNamed(this.core, match);
    const now = this.#now();
    if (fixture.startsAt === NO_START) {
      // A result that is refused must leave the match open.
      const preview = this.core.previewFacts(fixture.id, facts, fixture.startsAt);
      if (isRefusal(preview)) throw new Refusal(preview);
      this.#start(fixture, now);
    }
    this.#accept(
      { type: "recordFacts", actor: SYSTEM, fixtureId: fixture.id, facts, ...present("reason", reason) },
      now,
    );
    return this.#match(match, now);
  }

  #start(fixture: FixtureView, now: UnixMillis): void {
    if (fixture.startsAt > now && fixture.state === "scheduled")
      this.#accept(startCommand(fixture, now), now);
  }

  #match(id: string, now: UnixMillis): Match {
    return matchOf(this.core, fixtureNamed(this.core, id), now);
  }

  /** For a command that cannot wait. */
  #accept<Type extends CommandType>(command: CommandOf<Type>, now: UnixMillis): AcceptedOutcome<Type> {
    return this.#apply<Type>(command, now) as AcceptedOutcome<Type>;
  }

  /** Sends the ticks that a leader would send, so that markets close and multiples are paid. */
  #apply<Type extends CommandType>(command: CommandOf<Type>, at: UnixMillis): Outcome<Type> {
    const { core } = this;
    this.#clock.checkJump(at);
    const entries: JournalEntry[] = [];
    const events: (readonly BookEvent[])[] = [];
    const enter = <Each extends CommandType>(each: CommandOf<Each>): Applied<Each> => {
      const entry = { index: trusted<LogIndex>(core.index + 1), at, version: BOOK_VERSION };
      // The book gets exactly what it will get when the journal is read again.
      const bytes = this.#journal && encodeCommand(each);
      const applied = core.apply<Each>(
        bytes === undefined ? each : (decodeCommand(bytes) as CommandOf<Each>),
        entry,
      );
      if (bytes !== undefined) entries.push({ ...entry, command: bytes });
      events.push(applied.events);
      return applied;
    };
    let applied: Applied<Type>;
    try {
      if (core.tickDue(at)) enter(TICK);
      applied = enter<Type>(command);
      if (!("rejection" in applied.outcome)) while (core.multiples.totals().pending > 0) enter(TICK);
    } finally {
      // A refusal is kept too, because its key must get the same answer again.
      this.#journal?.keep(entries);
    }
    if (!this.#listeners.isEmpty)
      this.#listeners.tell(eventsOf(core, events.flat(), at), this.#journal?.stored?.() ?? Promise.resolve());
    const { outcome, replayed } = applied;
    if ("rejection" in outcome)
      throw replayed ? refusedAgain(outcome.rejection) : this.#refusal(outcome.rejection, command);
    return outcome;
  }

  #refusal(rejection: Rejection, command?: Command): Refusal {
    const refusal =
      (command?.type === "placeBet" ? movedByOwnStake(this.core, command, rejection) : undefined) ??
      new Refusal(rejection);
    return mayComeFromTime(rejection) ? this.#clock.explain(refusal) : refusal;
  }

  #now(): UnixMillis {
    return this.#clock.now();
  }
}

function pickReaders() {
  return {
    match: read.id,
    pick: (value: unknown, name: string): string => {
      if (typeof value !== "string")
        throw wrong(name, '"home", "draw", "away", or the name of an outcome', value);
      return value;
    },
    market: read.optional(read.text),
    odds: read.optional(read.decimalOdds),
  };
}

function readReason(value: unknown, name: string): string | undefined {
  return value === undefined ? undefined : read.text(value, name, REASON_MAX);
}
