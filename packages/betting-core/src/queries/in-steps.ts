// Long reads of the ledger pause, so that a node can take bets meanwhile.

import type { BookState } from "../all-features/book-state.ts";

/** A step ends after this many rows, or once it has read a file. */
const ROWS_PER_STEP = 256;

/**
 * A read that pauses, and yields which part of its ledger rows it has counted. A caller may drop it while that is below
 * 1: the next read goes on from there. The same holds after an `ArchiveError`.
 */
export type Counting<Answer> = Generator<number, Answer, undefined>;

/** Reads until none of so many rows is left. */
export function* inSteps(
  { files }: BookState,
  rows: number,
  left: () => number,
  readNext: () => void,
): Counting<void> {
  while (left() > 0) {
    yield 1 - left() / rows;
    const { reads } = files;
    for (let done = 0; done < ROWS_PER_STEP && files.reads === reads && left() > 0; done++) readNext();
  }
}
