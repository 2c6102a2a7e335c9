// The sums of one person's picks. All picks on a match are one opinion, so repeating a bet proves nothing more.

import { BASIS_POINTS, ODDS_SCALE } from "../../kernel/base/units.ts";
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

  /** The stakes that have a closing price, and their sum of edges. */
  #compared = 0;
  #edges = 0;
  /** The weighted moves of the earlier matches. */
  #moves = 0;
  /** The rest is about the match that is being counted. */
  #match = 0;
  #onMatch = 0;
  #movesOnMatch = 0;
  #hadMove = false;
  #hadGoal = false;

  constructor(person: number) {
    this.person = person;
  }

  get edgeBp(): number | null {
    return this.#compared === 0 ? null : Math.round((BASIS_POINTS * this.#edges) / this.#compared);
  }

  /**
   * The edge in standard errors. A match weighs as much as the square root of its stakes. With equal weights, tiny bets
   * at bad prices would hide an edge, and with the whole stakes a few large bets would drown all others.
   */
  get score(): number {
    return this.#compared === 0 ? 0 : this.#allMoves() / Math.sqrt(this.#compared);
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
    this.#movesOnMatch += stake * Math.max(-MOVES_MAX, Math.min(MOVES_MAX, moves));
    this.#onMatch += stake;
  }

  #allMoves(): number {
    return this.#moves + (this.#onMatch === 0 ? 0 : this.#movesOnMatch / Math.sqrt(this.#onMatch));
  }

  #begin(match: number): void {
    this.#moves = this.#allMoves();
    this.#movesOnMatch = 0;
    this.matches++;
    this.#match = match;
    this.#onMatch = 0;
    this.#hadMove = false;
    this.#hadGoal = false;
  }
}
