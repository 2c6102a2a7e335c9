/** Returns the pause after so many failures in a row. It doubles with each of them, up to its limit. */
export function backoffMs(failures: number, firstMs: number, msMax: number): number {
  return Math.min(msMax, firstMs * 2 ** (failures - 1));
}
