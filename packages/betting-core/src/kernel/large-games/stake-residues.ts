// Counts the stakes on an outcome by their remainder. That gives the exact total of a pool, where each payout is
// rounded down, without reading a bet. Derived from the bets: not part of snapshots or digest.

export class StakeResidues {
  /** By game and position: how many stakes have each remainder. */
  readonly #games = new Map<number, (Uint32Array | undefined)[]>();

  /**
   * Adds or removes a stake.
   *
   * @param modulus the same for all stakes of a game
   * @param sign    1 or -1
   */
  take(game: number, position: number, stake: number, modulus: number, sign: 1 | -1): void {
    let outcomes = this.#games.get(game);
    if (outcomes === undefined) {
      outcomes = [];
      this.#games.set(game, outcomes);
    }
    const counts = (outcomes[position] ??= new Uint32Array(modulus));
    const remainder = stake % modulus;
    counts[remainder] = (counts[remainder] as number) + sign;
  }

  adopt(game: number, other: StakeResidues): void {
    const own = other.#games.get(game);
    if (own !== undefined) this.#games.set(game, own);
  }

  drop(game: number): void {
    this.#games.delete(game);
  }

  /**
   * Returns the sum of floor(stake · factor / modulus) over the stakes on an outcome, in O(modulus).
   *
   * @param staked the sum of those stakes. staked · factor / modulus must be below 2^53
   */
  sumOfShares(game: number, position: number, staked: number, factor: number, modulus: number): number {
    const counts = this.#games.get(game)?.[position];
    if (counts === undefined) return 0;
    let remainders = 0;
    let shares = 0;
    for (let remainder = 1; remainder < modulus; remainder++) {
      const count = counts[remainder] as number;
      if (count === 0) continue;
      remainders += remainder * count;
      // A remainder is no larger than its stake, so this product is as exact as the one that pays the stake.
      shares += Math.floor((remainder * factor) / modulus) * count;
    }
    return ((staked - remainders) / modulus) * factor + shares;
  }
}
