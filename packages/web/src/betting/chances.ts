/**
 * The chances that a game's odds imply, with the house's margin taken out. An outcome without odds has none.
 *
 * @param winners how many outcomes win, which is what the chances add up to
 */
export function chancesOf(odds: readonly (number | null)[], winners = 1): (number | null)[] {
  const sum = odds.reduce<number>((total, price) => total + (price ? 1 / price : 0), 0) / winners;
  // Moving odds offer no price on an outcome that is almost certain. Its chance must not go to the others.
  const whole = odds.includes(null) ? Math.max(1, sum) : sum;
  return odds.map((price) => (price ? Math.min(1, 1 / price / whole) : null));
}
