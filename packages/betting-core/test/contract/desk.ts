// A book at version 2 that tests drive with plain numbers. Every command passes through the codec, as in a cluster.

import { onTestFinished } from "vitest";
import {
  type AcceptedOutcome,
  type Applied,
  type BetDetailView,
  type Book,
  type BookConfig,
  betId,
  type Command,
  type CommandOf,
  type CommandType,
  checkBook,
  BOOK_VERSION,
  createBook,
  decodeCommand,
  encodeCommand,
  type GameView,
  gameId,
  logIndex,
  type MarketRequest,
  unixMillis,
  userId,
} from "../../src/index.ts";
import { HOUR, START } from "../fixtures.ts";

/** A type without the brands of its numbers and texts. */
export type Plain<Value> = Value extends number
  ? number
  : Value extends string
    ? string
    : { [Key in keyof Value]: Plain<Value[Key]> };
type Body<Each> = Each extends unknown ? Omit<Each, "type" | "actor"> : never;
export type Fields<Type extends CommandType> = Plain<Body<CommandOf<Type>>> & { readonly actor?: string };
export type Market = Plain<MarketRequest>;

export const KICK_OFF = START + HOUR;
export const GIFT = 1_000_000;
export const MARGIN = 100_000;
export const NO_LIMITS = { deposit: {}, stake: {}, loss: {} };
export const reason = "A test";

/** Decimal odds as the book holds them. */
export function prices(...decimals: number[]): number[] {
  return decimals.map((decimal) => Math.round(decimal * 10_000));
}

/** A quoted market, with odds and line as decimals. */
export function market(type: string, odds: number[], line?: number, margin = MARGIN): Market {
  return { type, ...(line !== undefined && { line: line * 4 }), pricing: { odds: prices(...odds), margin } };
}

export const RESULT = market("1x2", [2, 3.5, 4]);
export const TOTAL = market("total", [1.9, 1.9], 2.5);
export const FIRST_HALF: Market = { ...RESULT, period: "firstHalf" };

export function match(markets: Market[], more: Partial<Fields<"putFixture">> = {}): Fields<"putFixture"> {
  return {
    ref: "epl-1",
    competition: "Premier League",
    participants: ["Arsenal", "Chelsea"],
    startsAt: KICK_OFF,
    markets,
    ...more,
  };
}

export function race(runners: number, markets: Market[]): Fields<"putFixture"> {
  return match(markets, {
    ref: "race-1",
    name: "Derby",
    participants: Array.from({ length: runners }, (_, at) => `Runner ${at + 1}`),
  });
}

export function command<Type extends CommandType>(type: Type, fields: Fields<Type>): Command {
  return { type, actor: "admin", ...fields } as unknown as Command;
}

/** The code of a refusal, else `accepted` or `waiting`. */
export function answerOf({ outcome }: Applied): string {
  return outcome.status === "rejected" ? outcome.rejection.code : outcome.status;
}

/** A desk with this fixture, whose markets are games 1, 2, … The invariants are checked when the test ends. */
export function deskWith(fixture?: Fields<"putFixture">, config?: Partial<Plain<BookConfig>>): Desk {
  const desk = new Desk(config);
  if (fixture !== undefined) desk.accept("putFixture", fixture);
  onTestFinished(() => checkBook(desk.book));
  return desk;
}

export class Desk {
  readonly book: Book;
  now = START;

  constructor(config: Partial<Plain<BookConfig>> = {}) {
    const rules = { welcome: { amount: GIFT, stakeFirst: false } };
    this.book = createBook({
      openingBankroll: 10_000_000_000,
      version: BOOK_VERSION,
      rules,
      ...config,
    } as BookConfig);
  }

  apply(sent: Command): Applied {
    return this.book.apply(decodeCommand(encodeCommand(sent)), {
      index: logIndex(this.book.index + 1),
      at: unixMillis(this.now),
    });
  }

  answer<Type extends CommandType>(type: Type, fields: Fields<Type>): string {
    return answerOf(this.apply(command(type, fields)));
  }

  accept<Type extends CommandType>(type: Type, fields: Fields<Type>): AcceptedOutcome<Type> {
    const { outcome } = this.apply(command(type, fields));
    if (outcome.status !== "accepted")
      throw new Error(`${type} was not accepted: ${JSON.stringify(outcome)}`);
    return outcome as unknown as AcceptedOutcome<Type>;
  }

  refusal<Type extends CommandType>(type: Type, fields: Fields<Type>): object | undefined {
    const { outcome } = this.apply(command(type, fields));
    return outcome.status === "rejected" ? outcome.rejection : undefined;
  }

  /** Sends a request with many faults, then mends them one by one. The answers show the order of refusals. */
  mending<Type extends CommandType>(
    type: Type,
    faulty: Fields<Type>,
    ...mends: Partial<Fields<Type>>[]
  ): string[] {
    const fields = { ...faulty };
    return [{}, ...mends].map((mend) => this.answer(type, Object.assign(fields, mend)));
  }

  /** Alice's bet on outcome 1, 2, … at the odds shown. */
  slip(
    game: number,
    outcome: number,
    stake: number,
    more: Partial<Fields<"placeBet">> = {},
  ): Fields<"placeBet"> {
    const odds = this.game(game).outcomes[outcome - 1]?.odds ?? 20_000;
    return { actor: "alice", gameId: game, outcome: `opt${outcome}`, stake, odds, accept: "exact", ...more };
  }

  place(game: number, outcome: number, stake: number, actor = "alice"): number {
    return this.accept("placeBet", this.slip(game, outcome, stake, { actor })).bet.id;
  }

  /** The leader's tick at that time, sent only if the book asks for one. */
  tick(at: number): Applied["events"] {
    this.now = at;
    return this.book.tickDue(unixMillis(at)) ? this.apply(command("expire", { actor: "system" })).events : [];
  }

  /** A match in play begins, and a trader keeps its prices from before the start. */
  kickOff(at = KICK_OFF, fixtureId = 1): void {
    this.tick(at);
    if (this.book.rules().version >= 5)
      this.accept("changeFixture", { fixtureId, to: "open", keepPrices: true });
  }

  /** Records facts of fixture 1, not before its start. */
  record(
    facts: Fields<"recordFacts">["facts"],
    more: Partial<Fields<"recordFacts">> = {},
  ): AcceptedOutcome<"recordFacts"> {
    this.now = Math.max(this.now, KICK_OFF);
    return this.accept("recordFacts", { fixtureId: 1, facts, ...more });
  }

  game(id: number): GameView {
    return this.book.game(gameId(id)) as GameView;
  }

  bet(id: number): BetDetailView {
    return this.book.bet(betId(id)) as BetDetailView;
  }

  /** Of the markets of fixture 1. */
  statuses(): string[] {
    return this.book.fixture(1)?.gameIds.map((id) => this.game(id).status) ?? [];
  }

  /** The balance less the welcome gift. */
  gain(user = "alice"): number {
    return (this.book.account(userId(user))?.balance ?? GIFT) - GIFT;
  }

  /** Such as `stake -1000`: oldest first, without the welcome gift. */
  statement(user = "alice"): string[] {
    return this.book
      .transactions(userId(user))
      .items.map(({ cause, amount }) => `${cause} ${amount}`)
      .toReversed()
      .slice(1);
  }
}
