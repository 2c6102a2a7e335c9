// The sums of one person's picks. All picks on a match are one opinion, so repeating a bet proves nothing more.

import { BASIS_POINTS, ODDS_SCALE } from "../../base/units.ts";
import type { Judgement } from "./market-course.ts";

/** Odds of 2.00 usually move by about this part before they close. Other odds move by √(odds − 1) times as much. */
const USUAL_MOVE = 0.05;
/** One piece of team news must not put a lucky customer first, so a pick counts for at most this many usual moves. */
const MOVES_MAX = 2.5;

export class Tally {
  /** The person's oldest account. */
  readonly person: number;
  picks = 0;
  matches = 0;
  staked = 0;
  profit = 0;
  beforeMove = 0;
  beforeGoal = 0;

  /** The stakes that have a closing price, and their sums of edges and of usual moves. */
  #compared = 0;
  #edges = 0;
  #moves = 0;
  /** The sum of the squares of each match's compared stakes. */
  #squares = 0;
  /** The rest is about the match that is being counted. */
  #match = 0;
  #onMatch = 0;
  #hadMove = false;
  #hadGoal = false;

  constructor(person: number) {
    this.person = person;
  }

  get edgeBp(): number | null {
    return this.#compared === 0 ? null : Math.round((BASIS_POINTS * this.#edges) / this.#compared);
  }

  /** The edge in standard errors. It is weighted by stake, so small bets at bad prices hide nothing. */
  get score(): number {
    return this.#compared === 0 ? 0 : this.#moves / Math.sqrt(this.#squares);
  }

  /** The picks of a match must come one after another. */
  count(match: number, stake: number, odds: number, judged: Judgement): void {
    if (match !== this.#match) this.#begin(match);
    this.picks++;
    if (judged.beforeMove && !this.#hadMove) this.beforeMove++;
    if (judged.beforeGoal && !this.#hadGoal) this.beforeGoal++;
    this.#hadMove ||= judged.beforeMove;
    this.#hadGoal ||= judged.beforeGoal;
    if (judged.closingOdds === null) return;
    const edge = odds / judged.closingOdds - 1;
    const moves = edge / (USUAL_MOVE * Math.sqrt(odds / ODDS_SCALE - 1));
    this.#compared += stake;
    this.#edges += stake * edge;
    this.#moves += stake * Math.max(-MOVES_MAX, Math.min(MOVES_MAX, moves));
    this.#squares += stake * (2 * this.#onMatch + stake);
    this.#onMatch += stake;
  }

  #begin(match: number): void {
    this.matches++;
    this.#match = match;
    this.#onMatch = 0;
    this.#hadMove = false;
    this.#hadGoal = false;
  }
}
