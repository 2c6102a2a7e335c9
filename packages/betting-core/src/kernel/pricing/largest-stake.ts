// The largest stake that a rule takes, for strategies whose formula cannot be solved for the stake.

/**
 * Finds the largest stake by bisection. It calls `takes` about 40 times at most.
 *
 * @param max no stake above this is tried
 * @param takes whether a stake is taken; it must be true up to some stake and false from there on
 * @returns the largest stake up to `max` that is taken, or 0 if none is
 */
export function largestStake(max: number, takes: (stake: number) => boolean): number {
  if (max < 1 || takes(max)) return Math.max(0, max);
  let taken = 0;
  let refused = max;
  while (refused - taken > 1) {
    const middle = Math.floor((taken + refused) / 2);
    if (takes(middle)) taken = middle;
    else refused = middle;
  }
  return taken;
}
