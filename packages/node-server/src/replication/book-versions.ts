import { BOOK_VERSION } from "@quorumbook/betting-core";

/**
 * This program can run these versions of the book. A change of what `apply` does makes a new version. The program keeps
 * to the old one until an operator raises the log, which is refused while a member's program does not know the new one.
 */
export const BOOK_VERSIONS: { readonly min: number; readonly max: number } = { min: 1, max: BOOK_VERSION };
