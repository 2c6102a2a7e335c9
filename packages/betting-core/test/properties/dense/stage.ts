// What a dense life plays on: one book with five fixtures and two customers, so that every move meets earlier ones.

import { versionUsedBy } from "../../../src/dispatch/version-needed.ts";
import {
  type Applied,
  type BetView,
  type Book,
  type Command,
  type CommandType,
  createBook,
  decodeCommand,
  encodeCommand,
  type Entry,
  type FixtureView,
  type GameView,
  type MultipleView,
  type UnixMillis,
  type UserId,
} from "../../../src/index.ts";
import { command, type Fields } from "../../contract/desk.ts";
import { HOUR, START } from "../../fixtures.ts";
import { Dice } from "../replicas/dice.ts";

export const MINUTE = 60_000;
export const CUSTOMERS = ["ann", "bob"] as UserId[];
/** The fixtures, by their ids. */
export const [DERBY, CUP, FIRST_LEG, SECOND_LEG, RACE] = [1, 2, 3, 4, 5] as const;
export const FIXTURES = [DERBY, CUP, FIRST_LEG, SECOND_LEG, RACE];
/** All fixtures are listed for this time, which no move reaches. So only a recorded start makes a bet late. */
export const LISTED = START + 9 * HOUR;

export interface Logged {
  readonly command: Command;
  readonly entry: Entry;
  readonly applied: Applied;
}

/** Follows one life from its first entry, and throws when its law is broken. */
export interface Watcher {
  /** Hears of every entry, also of ticks and refused commands. Multiples may still wait for a tick. */
  afterEntry?(logged: Logged): void;
  /** Hears of each question that a move has asked the book. */
  afterQuestion?(question: (book: Book) => unknown, answer: unknown): void;
  /** The true starts and results are in, and no tick is due. */
  atEnd?(): void | Promise<void>;
}

export class Stage {
  readonly book = createBook();
  readonly dice: Dice;
  readonly seed: number;
  readonly version: number;
  /** A club plays for gifts, in seasons. The other books have a cashier. */
  readonly isClub: boolean;
  readonly watchers: Watcher[] = [];
  readonly log: Logged[] = [];
  now = START as UnixMillis;
  /** The command that is being applied, or was applied last. */
  last: Command | undefined;

  constructor(seed: number, version: number) {
    this.dice = new Dice(seed);
    this.seed = seed;
    this.version = version;
    this.isClub = seed % 3 === 0;
  }

  /** Logs a command, unless the book's version lacks it or one of its fields. @returns whether it was accepted */
  send<Type extends CommandType>(type: Type, fields: Fields<Type>): boolean {
    const written = command(type, fields);
    if (versionUsedBy(written) > this.version) return false;
    const sent = (this.last = decodeCommand(encodeCommand(written)));
    const entry = { index: this.book.index + 1, at: this.now, version: this.version } as Entry;
    const logged = { command: sent, entry, applied: this.book.apply(sent, entry) };
    this.log.push(logged);
    for (const watcher of this.watchers) watcher.afterEntry?.(logged);
    return logged.applied.outcome.status === "accepted";
  }

  /** Asks the book, and lets the watchers ask theirs the same. */
  ask<Answer>(question: (book: Book) => Answer): Answer {
    const answer = question(this.book);
    for (const watcher of this.watchers) watcher.afterQuestion?.(question, answer);
    return answer;
  }

  wait(ms: number): void {
    this.now = (this.now + ms) as UnixMillis;
  }

  /** Logs the ticks that are due, as a leader does. */
  catchUp(): void {
    for (let left = 1_000; this.book.tickDue(this.now); left--) {
      if (left === 0) throw new Error("The ticks do not end.");
      this.send("expire", { actor: "system" });
    }
  }

  customer(): UserId {
    return this.dice.pick(CUSTOMERS);
  }

  fixture(id: number = this.dice.pick(FIXTURES)): FixtureView {
    return this.book.fixture(id)!;
  }

  /** One of the markets of a fixture. */
  game(fixtureId?: number): GameView {
    return this.book.game(this.dice.pick(this.fixture(fixtureId).gameIds))!;
  }

  pickIn({ id, outcomes }: GameView): { gameId: number; outcome: string } {
    return { gameId: id, outcome: `opt${this.dice.between(1, outcomes.length)}` };
  }

  /** Odds for a market of so many outcomes. */
  odds(outcomes: number): number[] {
    return Array.from({ length: outcomes }, () => 100 * this.dice.between(60 * outcomes, 95 * outcomes));
  }

  /** The time of an earlier entry, so that spans begin and end exactly at bets and cash-outs. */
  pastTime(): number {
    return this.dice.pick(this.log).entry.at;
  }

  singles(): readonly BetView[] {
    return this.book.bets({ limit: 200 }).items;
  }

  multiples(): readonly MultipleView[] {
    return CUSTOMERS.flatMap((userId) => this.book.multiples.list({ userId, limit: 200 }).items);
  }
}
