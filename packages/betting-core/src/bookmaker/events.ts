// Tells a program what an act has changed, in the words and units of `Bookmaker`.

import type { BookEvent } from "../all-features/events.ts";
import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { balanceOrWelcome } from "../kernel/accounts/open-account.ts";
import { present } from "../kernel/base/present.ts";
import type { GameId, UnixMillis, UserId } from "../kernel/base/units.ts";
import type { BetsSettled } from "../kernel/events.ts";
import { questionOf } from "./questions.ts";
import { allOf } from "./all-of.ts";
import { matchOf } from "./matches.ts";
import type { CustomerAccount, Match, Ticket } from "./plain-values.ts";
import type { Question } from "./question-values.ts";
import { ticketNamed } from "./tickets.ts";

/**
 * One thing that an act has changed, as it stood right after that act. Matches and questions come first, then bets, then
 * balances. This is an open list: a release may add to it.
 */
export type BookmakerEvent =
  /** A question or a match is new, its odds or stakes have moved, or its betting has closed. */
  | ({ readonly type: "odds" } & (
      | { readonly question: Question; readonly match?: undefined }
      | { readonly match: Match; readonly question?: undefined }
    ))
  /** It was settled, corrected or called off. */
  | ({ readonly type: "result" } & (
      | { readonly question: Question; readonly match?: undefined }
      | { readonly match: Match; readonly question?: undefined }
    ))
  /** A bet was placed, sold, decided or corrected. */
  | { readonly type: "bet"; readonly bet: Ticket }
  | { readonly type: "balance"; readonly account: CustomerAccount }
  /** The book was loaded again, so the events of some writes are missing. Read what you show again. */
  | { readonly type: "reload" };

export function eventsOf(book: Book, events: readonly BookEvent[], now: UnixMillis): BookmakerEvent[] {
  const subjects = new Map<
    string,
    { readonly fixtureId: number | undefined; readonly gameId?: GameId; hasResult: boolean }
  >();
  const bets = new Set<string>();
  const customers = new Set<UserId>();
  const noteSubject = (
    gameId: GameId | undefined,
    fixtureId: number | undefined,
    hasResult: boolean,
  ): void => {
    const name = fixtureId === undefined ? `question ${gameId}` : `match ${fixtureId}`;
    const subject = subjects.get(name) ?? { fixtureId, ...present("gameId", gameId), hasResult };
    subject.hasResult ||= hasResult;
    subjects.set(name, subject);
  };

  for (const event of events.flatMap((each) =>
    each.type === "betsSettled" ? eachSettled(book, each) : [each],
  )) {
    if (event.type === "betPlaced" || event.type === "betSettled") bets.add(`single-${event.bet.id}`);
    else if (event.type === "multiplePlaced" || event.type === "multipleSettled")
      bets.add(`multiple-${event.multipleId}`);
    else if (event.type === "balanceChanged") customers.add(event.userId);
    else if (event.type === "fixtureChanged") noteSubject(undefined, event.fixtureId, false);
    else if ("version" in event)
      noteSubject(
        event.gameId,
        book.game(event.gameId)!.fixtureId,
        event.type === "gameSettled" || event.type === "gameVoided",
      );
  }

  return [
    ...Array.from(subjects.values(), ({ fixtureId, gameId, hasResult }): BookmakerEvent => {
      const type = hasResult ? "result" : "odds";
      return fixtureId === undefined
        ? { type, question: questionOf(book, book.game(gameId!)!, now) }
        : { type, match: matchOf(book, book.fixture(fixtureId)!, now) };
    }),
    ...Array.from(bets, (id): BookmakerEvent => ({ type: "bet", bet: ticketNamed(book, id, now)! })),
    ...Array.from(
      customers,
      (customer): BookmakerEvent => ({ type: "balance", account: customerAccount(book, customer, now) }),
    ),
  ];
}

/** The book has one event for a whole settlement. This makes those of each bet and each customer. */
function eachSettled(book: Book, settled: BetsSettled): BookEvent[] {
  const bets = allOf((page) => book.bets({ gameId: settled.gameId, ...page }));
  return [...new Set(bets.toReversed().map(({ userId }) => userId))].flatMap((userId) =>
    book.settledFor(userId, [settled]).flat(),
  );
}

export function customerAccount(book: Book, customer: UserId, now: UnixMillis): CustomerAccount {
  const account = book.account(customer, now);
  return {
    customer,
    balanceCents: account?.balance ?? 0,
    availableCents: Math.max(0, account?.balance ?? balanceOrWelcome(stateOf.get(book)!, 0)),
    withdrawableCents: account?.withdrawable ?? 0,
    openStakeCents: account?.openStake ?? 0,
  };
}
