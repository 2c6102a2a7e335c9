/**
 * Returns the facts that the audit log stores when an admin has overridden a refusal.
 *
 * @param excess by how much the game may now lose more than it should, in minor units
 * @param beyondMargin by how much it may now lose more than its margin
 */
export function overridden(excess: number, beyondMargin: number): Readonly<Record<string, number>> {
  if (beyondMargin > 0) return { marginExceededBy: beyondMargin };
  return excess > 0 ? { allowanceExceededBy: excess } : {};
}
