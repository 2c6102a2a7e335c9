// Defaults for everything, so that what a test sets is what matters.

import { expect } from "vitest";
import {
  type AcceptedOutcome,
  amount,
  type Applied,
  type BetDetailView,
  type BetSettled,
  type Book,
  BOOK_VERSION,
  type BookConfig,
  type BookEvent,
  type Command,
  type CommandOf,
  type CommandType,
  createBook,
  decodeLogged,
  DEFAULT_PRICING,
  DEFAULT_WELCOME_BALANCE,
  encodeCommand,
  type Entry,
  type GameId,
  gameId,
  logIndex,
  minorUnits,
  odds,
  type Pricing,
  type RejectionCode,
  type RejectionOf,
  unixMillis,
  type UserId,
  userId,
} from "../src/index.ts";
import type { BookState } from "../src/all-features/book-state.ts";
import { stateOf } from "../src/all-features/state-of.ts";
import { atOnce } from "../src/kernel/base/steps.ts";

export const START = 1_700_000_000_000;
export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;
export const ADMIN: UserId = userId("admin");
export const ALICE: UserId = userId("alice");
export const BOB: UserId = userId("bob");

const BANKROLL: BookConfig = { openingBankroll: minorUnits(100_000_000) };

/** A book at the newest version. Its gift may be withdrawn at once, so that tests need no bets to free it. */
export function newestBook(config: BookConfig = BANKROLL): Book {
  const welcome = { amount: config.welcomeBalance ?? DEFAULT_WELCOME_BALANCE, stakeFirst: false };
  return createBook({ version: BOOK_VERSION, rules: { welcome, pricing: DEFAULT_PRICING }, ...config });
}

export const NEWEST_VERSION: number = newestBook().version;

/** For tests of what only version 1 does, and of raising a book. */
export function version1Book(config: Omit<BookConfig, "rules"> = BANKROLL): Book {
  return createBook(config);
}

/** A book with a log of its own: each command is the next entry, a millisecond later than the one before. */
export class Bench {
  readonly book: Book;
  index = 0;
  now = START;

  constructor(book: Book = newestBook()) {
    this.book = book;
  }

  apply<Type extends CommandType>(command: CommandOf<Type>): Applied<Type> {
    this.now++;
    return this.book.apply<Type>(command, { index: logIndex(++this.index), at: unixMillis(this.now) });
  }

  /** Applies what must be accepted. */
  accept<Type extends CommandType>(command: CommandOf<Type>): AcceptedOutcome<Type> {
    const { outcome } = this.apply<Type>(command);
    if (outcome.status !== "accepted") throw new Error(`refused: ${JSON.stringify(outcome)}`);
    return outcome;
  }

  /** Applies what must be refused, and with which code. */
  refuse<Code extends RejectionCode>(command: Command, code: Code): RejectionOf<Code> {
    const { outcome } = this.apply(command);
    if (outcome.status !== "rejected") throw new Error(`accepted: ${JSON.stringify(outcome)}`);
    if (outcome.rejection.code !== code) throw new Error(`${outcome.rejection.code} instead of ${code}`);
    return outcome.rejection as RejectionOf<Code>;
  }

  pass(milliseconds: number): this {
    this.now += milliseconds;
    return this;
  }

  game(overrides: Partial<CommandOf<"createGame">> & { readonly price?: Partial<Pricing> } = {}): GameId {
    const { price, ...rest } = overrides;
    return this.accept<"createGame">({ ...createGame(price), ...rest }).gameId;
  }
}

export function createGame(price: Partial<Pricing> = {}): CommandOf<"createGame"> {
  return {
    type: "createGame",
    actor: ADMIN,
    question: "Who wins?",
    category: "real",
    outcomes: ["Home", "Away"],
    pricing: { ...DEFAULT_PRICING, ...price },
  };
}

export function bet(overrides: Partial<CommandOf<"placeBet">> = {}): CommandOf<"placeBet"> {
  return {
    type: "placeBet",
    actor: ALICE,
    gameId: gameId(1),
    outcome: "opt1",
    stake: amount(1_000),
    odds: odds(15_000),
    accept: "any",
    ...overrides,
  };
}

/** Sets how many bets an entry and a tick settle. Games of a few bets count as large. */
export function paced(book: Book, entry: number, tick: number = entry): Book {
  const state = stateOf.get(book);
  if (state === undefined) throw new Error("not a book of this library");
  state.settlements.pace = ({ isTick }) => (isTick ? tick : entry);
  state.settlements.sweeps = { betsMin: 4, betsPerEntry: 2 };
  state.settlements.backlogMin = 2;
  const { games, large } = state;
  if (large.from.sums !== 2) {
    for (const id of games.held) large.drop(id);
    large.from = { samples: 3, sums: 2 };
    atOnce(large.restore(games.held.map((id) => games.get(id)!)));
  }
  state.bettorSums.limits = { betsMin: 2, numbersPerBetMax: 3, betsPerStep: 2, sweptPerStep: 3 };
  return book;
}

/** The book at the newest version, which takes each command as a list of one, with bets in numbers, as they come from a log. */
export function inNumbers(book: Book): Book {
  const apply = (command: Command, entry: Entry): Applied => {
    const logged = decodeLogged(
      encodeCommand(command.type === "placeBet" ? book.numbered(command) : command),
    );
    const told: Applied[] = [];
    const list = book.applyAll([logged], { ...entry, version: NEWEST_VERSION }, (applied) =>
      told.push(whole(applied)),
    );
    expect(list).toHaveLength(1);
    return told[0] as Applied;
  };
  const numbered = new Proxy(book, {
    get: (_, name) => {
      const value: unknown = name === "apply" ? apply : Reflect.get(book, name, book);
      return typeof value === "function" ? value.bind(book) : value;
    },
  });
  stateOf.set(numbered, stateOf.get(book) as BookState);
  return numbered;
}

/** Copies the result of a command into plain data. */
export function whole({ outcome, replayed, commandIndex, events }: Applied): Applied {
  if (outcome.status !== "accepted" || outcome.type !== "placeBet") {
    return { outcome, replayed, commandIndex, events };
  }
  const { status, type, bet, balance, seq } = outcome;
  return { outcome: { status, type, bet, balance, seq }, replayed, commandIndex, events };
}

/** An event of an entry, or one user's event of a settlement. */
export type Told = BookEvent | BetSettled;

/** Events with those of every user in the place of a settlement: each bet, then each balance. */
export function spelledOut(book: Book, events: readonly BookEvent[]): Told[] {
  return events.flatMap((event): readonly Told[] => {
    if (event.type !== "betsSettled") return [event];
    const users = [...new Set(betsOn(book, event.gameId).map(({ userId: user }) => user))].toReversed();
    const told = users.flatMap((user) => book.settledFor(user, [event])).flat();
    return [
      ...told.filter((each) => each.type === "betSettled").sort((one, other) => one.betId - other.betId),
      ...told.filter(({ type }) => type === "balanceChanged"),
    ];
  });
}

/** All bets on a game, newest first. */
export function betsOn(book: Book, game: GameId): BetDetailView[] {
  const bets: BetDetailView[] = [];
  let cursor: number | null = 0;
  while (cursor !== null) {
    const page: ReturnType<Book["bets"]> = book.bets({
      gameId: game,
      limit: 200,
      ...(cursor === 0 ? {} : { cursor }),
    });
    bets.push(...page.items);
    cursor = page.nextCursor;
  }
  return bets;
}

export async function collect(chunks: AsyncIterable<Uint8Array>): Promise<Uint8Array[]> {
  const collected: Uint8Array[] = [];
  for await (const chunk of chunks) collected.push(chunk);
  return collected;
}
