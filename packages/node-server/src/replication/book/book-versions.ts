/**
 * The versions of the book that this program can run. A change of what `apply` does makes a new version. The program keeps
 * to the old one until an operator raises the log, which is refused while a member's program does not know the new one.
 *
 * Version 2 has everything in docs/markets.md, and bets as numbers in the log. A new book opens at it.
 */
export const BOOK_VERSIONS = { min: 1, max: 2 } as const;
