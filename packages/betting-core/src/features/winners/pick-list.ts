// The picks of a period, newest first. They are held in columns, because a million objects would stall the collector.

import { IntegerColumn } from "../../kernel/base/columns/integer-column.ts";
import type { TakenPrice } from "./market-course.ts";
import type { RecentBet } from "./recent-bets.ts";

interface ListedPick extends TakenPrice, Pick<RecentBet, "kind" | "id"> {
  readonly person: number;
  readonly game: number;
  readonly stake: number;
}

/** A position takes five bits, and these two follow. */
const LEG = 32;
const COMPARABLE = 64;

export class PickList {
  /** Rows are 1 … count. */
  count = 0;
  readonly person = new IntegerColumn();
  /** These two chain the picks on one outcome, and end with 0. */
  readonly newer = new IntegerColumn();
  readonly older = new IntegerColumn();
  /** For each game, the oldest row on each outcome that has one. */
  readonly oldest = new Map<number, (number | undefined)[]>();

  readonly #id = new IntegerColumn();
  readonly #game = new IntegerColumn();
  readonly #bits = new IntegerColumn();
  readonly #odds = new IntegerColumn();
  readonly #stake = new IntegerColumn();
  readonly #at = new IntegerColumn();

  add(person: number, { kind, id, at, cost, picks }: RecentBet): void {
    for (const { game, position, odds, isComparable } of picks) {
      const row = ++this.count;
      this.person.set(row, person);
      this.#id.set(row, id);
      this.#game.set(row, game);
      this.#bits.set(row, position | (kind === "leg" ? LEG : 0) | (isComparable ? COMPARABLE : 0));
      this.#odds.set(row, odds);
      this.#stake.set(row, Math.ceil(cost / picks.length));
      this.#at.set(row, at);
      this.#chain(row, game, position);
    }
  }

  get(row: number): ListedPick {
    const bits = this.#bits.get(row);
    return {
      kind: (bits & LEG) === 0 ? "single" : "leg",
      id: this.#id.get(row),
      person: this.person.get(row),
      game: this.#game.get(row),
      position: bits % LEG,
      odds: this.#odds.get(row),
      stake: this.#stake.get(row),
      at: this.#at.get(row),
      isComparable: (bits & COMPARABLE) !== 0,
    };
  }

  #chain(row: number, game: number, position: number): void {
    const oldest = this.oldest.get(game) ?? [];
    if (oldest.length === 0) this.oldest.set(game, oldest);
    const newer = oldest[position] ?? 0;
    this.newer.set(row, newer);
    this.older.set(row, 0);
    if (newer !== 0) this.older.set(newer, row);
    oldest[position] = row;
  }
}
