// The versions of the book. A version fixes the rules of `apply`, the digest and the format of snapshots.

/** The newest version of the book that this program can run. A new book of a game node opens at it. */
export const BOOK_VERSION = 3;

/** The format in which a book of each version writes its snapshots. */
export const SNAPSHOT_FORMATS: Readonly<Record<number, number>> = { 1: 9, 2: 10, 3: 11 };

/** The version of the book that wrote a snapshot. Formats 7 and 8 are subsets of format 9. */
export function versionOfSnapshot(format: number): number {
  const found = Object.entries(SNAPSHOT_FORMATS).find(([, newest]) => format <= newest);
  return Number(found?.[0]);
}
