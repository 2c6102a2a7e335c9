// What a move looks at, so that most of its commands make sense.

import type { Book, CommandType, FixtureView, GameStatus, GameView } from "../../../src/index.ts";
import type { Fields } from "../../contract/desk.ts";
import { DAY, HOUR } from "../../fixtures.ts";
import type { Dice } from "./dice.ts";
import { type ReplicaSet, unlessForgotten } from "./replica-set.ts";

export const CUSTOMERS = ["alice", "bob", "cyd", "dora"];

/** How often each command comes, and what makes its fields. */
export type Moves = {
  readonly [Type in CommandType]?: readonly [weight: number, fields: (scene: Scene) => Fields<Type>];
};

export class Scene {
  readonly dice: Dice;
  /** A clean life has no correction and no force, so the bounds on the house's loss must hold. */
  readonly isClean: boolean;
  readonly #replicas: ReplicaSet;
  #fixtures = 0;

  constructor(replicas: ReplicaSet, dice: Dice, isClean: boolean) {
    this.#replicas = replicas;
    this.dice = dice;
    this.isClean = isClean;
  }

  get book(): Book {
    return this.#replicas.leader;
  }

  get now(): number {
    return this.#replicas.now;
  }

  get fixtures(): number {
    while (unlessForgotten(() => this.book.fixture(this.#fixtures + 1) ?? null) !== null) this.#fixtures++;
    return this.#fixtures;
  }

  customer(): string {
    return this.dice.pick(CUSTOMERS);
  }

  /** Mostly one of the newest of so many. */
  recent(count: number, newest = 6): number {
    const { dice } = this;
    return dice.between(dice.percent(75) ? Math.max(1, count - newest) : 1, Math.max(1, count));
  }

  /** Mostly a game with that status. */
  game(status?: GameStatus): GameView {
    const { book, dice } = this;
    const fitting =
      status && dice.percent(85) ? unlessForgotten(() => book.games({ status, limit: 12 }).items) : [];
    const id = this.recent(book.totals().games, 20);
    return (
      dice.pick(fitting ?? []) ??
      unlessForgotten(() => book.game(id as never)) ??
      ({ id, outcomes: [{}, {}] } as never)
    );
  }

  /** @param back skips so many of the newest */
  fixture(back = 0): FixtureView {
    const id = this.recent(this.fixtures - back, 4);
    return unlessForgotten(() => this.book.fixture(id)) ?? ({ id, participants: [], gameIds: [] } as never);
  }

  outcome({ outcomes }: GameView): string {
    return `opt${this.dice.between(1, Math.min(outcomes.length, this.dice.pick([2, 32])))}`;
  }

  odds(outcomes = 2): number {
    return 100 * this.dice.between(101, 100 * Math.min(outcomes, 6) + 60);
  }

  time(): number {
    return this.now + this.dice.pick([500, 5_000, 20_000, 60_000, 60_000, HOUR, 3 * DAY, 40 * DAY]);
  }

  /** The fields of an admin's act that may exceed a margin. */
  why(): { reason: string; force?: boolean } {
    return { reason: "A test", ...this.dice.sometimes(this.isClean ? 0 : 50, { force: true }) };
  }

  /** Returns the fields in that share of calls, if the book's version knows them. */
  since<Added extends object>(version: number, share: number, fields: Added): Partial<Added> {
    return this.dice.sometimes(this.book.version >= version ? share : 0, fields);
  }
}
