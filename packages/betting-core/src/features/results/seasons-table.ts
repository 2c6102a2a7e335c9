// A club's seasons. A bet belongs to the season in which it was placed, so a season is a span of the ids of bets.

import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import type { PointsGame } from "../points/rules.ts";

export const SEASONS: TableDeclaration = { tag: 70, section: 50, digestPart: "accounts" };
export const SEASON_SUMS: TableDeclaration = { tag: 71, section: 51, digestPart: "bets" };
export const OFFSETS: TableDeclaration = { tag: 72, section: 52, digestPart: "accounts" };
export const PICKS_SHOWN: TableDeclaration = { tag: 73, section: 53, digestPart: "bets" };

export const SEASONS_MAX = 999;

/** The newest single and the newest multiple at some moment. */
export interface BetMark {
  readonly bet: number;
  readonly multiple: number;
}

export interface SeasonRecord {
  /** The first season has all earlier bets too. But its rounds have only the results from this time on. */
  readonly startedAt: number;
  /** Its bets come after these. */
  readonly after: BetMark;
  /** Each balance starts at this amount. */
  readonly level: number;
  /** The accounts up to this row do not have that balance yet. */
  readonly unlevelled: number;
  /** Without it, the season is played for money. */
  readonly points?: PointsGame;
}

/** A row's number is that of its season. The first row is written when the book gets a table. */
export class SeasonsTable extends RecordTable<SeasonRecord> {
  /** Whether some accounts still have the money of the season before. Every bet reads this. */
  isLevelling = false;

  override restore(number: number, season: SeasonRecord): void {
    super.restore(number, season);
    this.isLevelling = season.unlevelled > 0;
  }

  /** Returns 0 in a book without seasons. */
  of(kind: keyof BetMark, id: number): number {
    let number = this.count;
    while (number > 1 && id <= (this.get(number) as SeasonRecord).after[kind]) number--;
    return number;
  }
}

/** What a bet of an earlier season has added to a balance. */
export interface Offset {
  readonly account: number;
  readonly amount: number;
}

/** A queue. Its rows count from 1 again whenever it is empty, as they do after a restore. */
export class OffsetsTable extends RecordTable<Offset> {
  #first = 0;
  #last = 0;

  get isEmpty(): boolean {
    return this.#last === 0;
  }

  push(offset: Offset): void {
    this.put(this.#last + 1, offset);
  }

  /** The queue must not be empty. */
  shift(): Offset {
    const offset = this.get(this.#first) as Offset;
    this.remove(this.#first);
    if (this.#first++ === this.#last) this.#last = 0;
    return offset;
  }

  override restore(row: number, offset: Offset): void {
    super.restore(row, offset);
    if (this.isEmpty) this.#first = row;
    this.#last = row;
  }
}
