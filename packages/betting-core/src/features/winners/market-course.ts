// What happened in a market after a pick: where its price closed, whether it fell at once, and whether a goal followed.

import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { pointsUpToNow } from "../../kernel/games/quote.ts";
import { allIncidentSpans } from "../fixtures/deciding-matches.ts";
import { type GameRecord, NONE } from "../../kernel/games/game-record.ts";

/** A pick came just before a move if its odds were this much above those of ten minutes later. */
const MOVE_PERCENT = 5;
const BEFORE_MOVE_MS = 600_000;
/** A customer at the ground sees a penalty or an attack about this long before its goal. */
const BEFORE_GOAL_MS = 60_000;

export interface TakenPrice {
  readonly position: number;
  readonly odds: number;
  readonly at: number;
  /** It is false for a void bet, for a builder, and for a bet whose odds an admin has corrected. */
  readonly isComparable: boolean;
}

export interface Judgement {
  readonly closingOdds: number | null;
  readonly beforeMove: boolean;
  readonly beforeGoal: boolean;
}

export class MarketCourse {
  /** See `QuoteHistory`. Odds that follow the stakes have no points, because each bet would beat the price after it. */
  readonly #points: readonly number[];
  readonly #width: number;
  /** Prices compare only between these times. A non-runner shortens all odds, and in play the clock moves them. */
  readonly #from: number;
  readonly #start: number;
  readonly #hasClosed: boolean;
  readonly #incidents: readonly { readonly from: number; readonly until: number }[];

  constructor({ fixtures }: BookState, game: GameRecord, now: number) {
    const { text, quotes, status, withdrawn } = game;
    const fixture = fixtures.of(game);
    const listed = fixture?.startsAt ?? (text.startsAt === NONE ? Infinity : text.startsAt);
    this.#start = Math.min(listed, fixture?.realStart?.at ?? listed, fixture?.noticedAt ?? listed);
    this.#from = withdrawn.findLast(({ at }) => at < this.#start)?.at ?? NONE;
    this.#points = quotes?.beforePlay ?? pointsUpToNow(game);
    this.#width = 2 + text.labels.length;
    this.#hasClosed = now >= this.#start || (status !== "open" && status !== "suspended");
    this.#incidents = fixture === undefined ? [] : allIncidentSpans(fixture);
  }

  judge({ position, odds, at, isComparable }: TakenPrice): Judgement {
    const isInPlay = at >= this.#start;
    const beforeGoal =
      isInPlay && this.#incidents.some(({ from, until }) => at >= from - BEFORE_GOAL_MS && at < until);
    if (isInPlay || !isComparable || at <= this.#from || this.#points.length === 0)
      return { closingOdds: null, beforeMove: false, beforeGoal };
    const soon = this.#lastOdds(position, at, at + BEFORE_MOVE_MS) ?? odds;
    return {
      closingOdds: this.#hasClosed ? (this.#lastOdds(position, at, Infinity) ?? odds) : null,
      beforeMove: odds * 100 >= soon * (100 + MOVE_PERCENT),
      beforeGoal,
    };
  }

  /** The last odds that the outcome got between two times and before the start, if it got any. */
  #lastOdds(position: number, from: number, to: number): number | undefined {
    const points = this.#points;
    const width = this.#width;
    const last = Math.min(to, this.#start - 1);
    const count = countWhile(points.length / width, (place) => points[place * width + 1]! <= last);
    for (let at = (count - 1) * width; at >= 0 && points[at + 1]! >= from; at -= width) {
      const odds = points[at + 2 + position]!;
      if (odds > 0) return odds;
    }
    return undefined;
  }
}
