// Sums of remainders. They give the exact total of a dead heat or of halves, where each payout is rounded down, without
// reading a bet. Derived from the bets: not part of snapshots or digest.

import { ObjectColumn } from "../base/columns/object-column.ts";
import { promisedOn, standingOn } from "../games/standing.ts";
import type { GameRecord } from "../games/game-record.ts";

export class DeadHeats {
  /**
   * Each outcome of a game has a sum of remainders for 2 … outcomes winners, then one for half lost and one for half
   * won. They are plain arrays, because a small typed array takes twice the cache lines.
   */
  readonly #games = new ObjectColumn<number[]>();

  /**
   * Adds or removes a bet of a game at fixed odds. O(outcomes).
   *
   * @param sign 1 or -1
   */
  take({ text, staked }: GameRecord, position: number, stake: number, payout: number, sign: 1 | -1): void {
    const outcomes = staked.length;
    let sums = this.#games.get(text.id);
    if (sums === undefined) {
      sums = Array.from({ length: outcomes * (outcomes + 1) }, () => 0);
      this.#games.set(text.id, sums);
    }
    let at = placeOf(outcomes, position, 2);
    for (let divisor = 2; divisor <= outcomes; divisor++, at++) {
      // The operator % takes ten times as long beyond 32 bits.
      sums[at] = (sums[at] as number) + sign * (payout - divisor * Math.floor(payout / divisor));
    }
    sums[at] = (sums[at] as number) + sign * (stake & 1);
    sums[at + 1] = (sums[at + 1] as number) + sign * ((stake + payout) & 1);
  }

  adopt(game: number, other: DeadHeats): void {
    const own = other.#games.get(game);
    if (own !== undefined) this.#games.set(game, own);
  }

  drop(game: number): void {
    this.#games.set(game, undefined);
  }

  /** What the bets on an outcome are paid if each payout is divided by 2 … outcomes. */
  divided(game: GameRecord, position: number, divisor: number): number {
    return (promisedOn(game, position) - this.#rest(game, position, divisor)) / divisor;
  }

  /** What the bets on an outcome are paid if half of each is void. */
  halved(game: GameRecord, position: number, won: boolean): number {
    const whole = standingOn(game, position) + (won ? promisedOn(game, position) : 0);
    return (whole - this.#rest(game, position, game.staked.length + (won ? 2 : 1))) / 2;
  }

  #rest({ text, staked }: GameRecord, position: number, column: number): number {
    return this.#games.get(text.id)?.[placeOf(staked.length, position, column)] ?? 0;
  }
}

function placeOf(outcomes: number, position: number, divisor: number): number {
  return position * (outcomes + 1) + divisor - 2;
}
