// The tolerance for moving odds, shared by the page, `Bookmaker` and the client. It must import nothing, because the client has no dependencies.

/**
 * The lowest decimal odds that a customer accepts, rounded down to two decimals.
 *
 * @param odds the decimal odds that the customer saw
 * @param tolerance the share of the profit, from 0 to 1, that they would give up to get the bet
 */
export function leastOdds(odds: number, tolerance: number): number {
  // Without the small term, floating point would turn 1.13 with no tolerance into 1.12.
  const hundredths = Math.floor(100 + 100 * (odds - 1) * (1 - tolerance) + 1e-9);
  return Math.min(odds, Math.max(1.01, hundredths / 100));
}
