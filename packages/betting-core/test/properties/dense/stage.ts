// What a dense life plays on: one book with five fixtures and two customers, so that every move meets earlier ones.

import { equal } from "node:assert/strict";
import { COMMANDS } from "../../../src/all-features/declared.ts";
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
  type FailedWork,
  type GameId,
  type GameView,
  type MultipleView,
  type Subject,
  type UnixMillis,
  type UserId,
} from "../../../src/index.ts";
import { stateOf } from "../../../src/all-features/state-of.ts";
import { MemoryFiles } from "../../archive/memory-files.ts";
import { answerOf, command, type Fields } from "../../contract/desk.ts";
import { HOUR, START } from "../../fixtures.ts";
import { reload } from "../../support/reload.ts";
import { Dice } from "../replicas/dice.ts";

export const MINUTE = 60_000;
export const CUSTOMERS = ["ann", "bob"] as UserId[];
/** The fixtures, by their ids. */
export const [DERBY, CUP, FIRST_LEG, SECOND_LEG, RACE] = [1, 2, 3, 4, 5] as const;
export const FIXTURES = [DERBY, CUP, FIRST_LEG, SECOND_LEG, RACE];
/** The derby has a pool next to its three quoted markets. */
export const POOL = 4 as GameId;
/** All fixtures are listed for this time, which no move reaches. So only a recorded start makes a bet late. */
export const LISTED = START + 9 * HOUR;

export interface Logged {
  readonly command: Command;
  readonly entry: Entry;
  readonly applied: Applied;
  /** If set, the entry was set aside for this work. */
  readonly failure: FailedWork | undefined;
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
  readonly files = new MemoryFiles();
  book = createBook(undefined, { archive: this.files });
  readonly dice: Dice;
  readonly seed: number;
  /** Two of five lives begin one version earlier, and are raised to this one on their way. */
  readonly lastVersion: number;
  version: number;
  /** A club plays for gifts, in seasons. The other books have a cashier. */
  readonly isClub: boolean;
  /** These lives have the rule `archiveEarly` from their start, and no entry of theirs can read a file. */
  readonly archivesEarly: boolean;
  readonly watchers: Watcher[] = [];
  readonly log: Logged[] = [];
  /** The names of the cases that this life has met. */
  readonly met = new Set<string>();
  /** If set, the next entry is set aside, as if this work had thrown. */
  failure: FailedWork | undefined;
  now = START as UnixMillis;
  /** The command that is being applied, or was applied last. */
  last: Command | undefined;
  readonly #gameIds = new Map<number, readonly GameId[]>();
  #singles: readonly BetView[] | undefined;
  #multiples: readonly MultipleView[] | undefined;

  constructor(seed: number, version: number) {
    this.dice = new Dice(seed);
    this.seed = seed;
    this.lastVersion = version;
    this.version = version >= 5 && seed % 5 < 2 ? version - 1 : version;
    this.isClub = seed % 3 === 0;
    this.archivesEarly = this.version >= 6 && seed % 7 < 4;
  }

  /** Logs a command, unless the book's version lacks it or one of its fields. @returns whether it was accepted */
  send<Type extends CommandType>(type: Type, fields: Fields<Type>): boolean {
    const written = command(type, fields);
    if (COMMANDS.versionUsedBy(written) > this.version) return false;
    let applied = this.#log(written);
    // A node answers from the archive, or recalls the games and logs the command again.
    if (answerOf(applied) === "archived" && this.book.archive.answer(written) === undefined) {
      for (const id of this.book.archive.gamesAtRest({ ...written, withTie: true } as Subject))
        for (const part of this.book.archive.recall(id)) if (part !== undefined) this.#log(part);
      applied = this.#log(written);
    }
    return applied.outcome.status === "accepted";
  }

  #log(written: Command): Applied {
    const sent = (this.last = decodeCommand(encodeCommand(written)));
    const entry = { index: this.book.index + 1, at: this.now, version: this.version } as Entry;
    const { book, failure } = this;
    if (this.archivesEarly) stateOf.get(book)!.files.clear();
    this.files.isReadable = !this.archivesEarly;
    const applied = failure === undefined ? book.apply(sent, entry) : book.setAside(sent, entry, failure);
    this.files.isReadable = true;
    this.failure = undefined;
    if (applied.outcome.status !== "rejected") this.#singles = this.#multiples = undefined;
    if (applied.outcome.status === "accepted") this.met.add(sent.type);
    const logged = { command: sent, entry, applied, failure };
    this.log.push(logged);
    for (const watcher of this.watchers) watcher.afterEntry?.(logged);
    return applied;
  }

  /** Goes on with the book that a snapshot gives. */
  async restart(): Promise<void> {
    const restored = await reload(this.book, { archive: this.files });
    equal(restored.digest(), this.book.digest(), "the digest after a restart");
    this.book = restored;
    if (this.book.archive.segments.length > 0) this.met.add("a restart with an archive");
  }

  /** Moves all rows of that age to files, as far as they may leave. */
  archive(ageMs: number): void {
    for (let draft; (draft = this.book.archive.next({ ageMs, rows: 32 })) !== undefined;) {
      const stored = draft.stored({ hash: this.files.write(draft), node: "a", voters: ["a"] });
      if (answerOf(this.#log(stored)) !== "accepted") return;
    }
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

  fixtureId(): number {
    return this.dice.pick(FIXTURES);
  }

  gameIds(fixtureId: number): readonly GameId[] {
    if (!this.#gameIds.has(fixtureId)) this.#gameIds.set(fixtureId, this.book.fixture(fixtureId)!.gameIds);
    return this.#gameIds.get(fixtureId)!;
  }

  /** One of the markets of a fixture. */
  game(fixtureId = this.fixtureId()): GameView {
    return this.book.game(this.dice.pick(this.gameIds(fixtureId)))!;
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
    return (this.#singles ??= this.book.bets({ limit: 200 }).items);
  }

  multiples(): readonly MultipleView[] {
    return (this.#multiples ??= CUSTOMERS.flatMap(
      (userId) => this.book.multiples.list({ userId, limit: 200 }).items,
    ));
  }
}
