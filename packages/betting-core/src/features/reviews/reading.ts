// Bounds the work behind one review, and remembers whether anything was left out.

import { ArchiveError } from "../../kernel/base/errors.ts";
import type { Steps } from "../positions/steps.ts";
import { countWhile } from "../../kernel/base/numbers/count-while.ts";

/** Each of the three walks reads at most so many rows: along the ledger, the refunded singles, and the multiples. */
const ROWS_MAX = 20_000;
const ROWS_PER_STEP = 64;

export class Reading {
  isComplete = true;

  *walk<Row>(rows: Iterable<Row>, visit: (row: Row) => void): Steps {
    let count = 0;
    try {
      for (const row of rows) {
        if (++count > ROWS_MAX) {
          this.isComplete = false;
          return;
        }
        this.unlessForgotten(() => visit(row));
        if (count % ROWS_PER_STEP === 0) yield;
      }
    } catch (error) {
      this.#noteForgotten(error);
    }
  }

  unlessForgotten<Value>(read: () => Value): Value | undefined {
    try {
      return read();
    } catch (error) {
      this.#noteForgotten(error);
      return undefined;
    }
  }

  #noteForgotten(error: unknown): void {
    if (!isForgotten(error)) throw error;
    this.isComplete = false;
  }
}

/** How many of the rows from 1 to `count` lie before some point. Those that the archive has forgotten do. */
export function countBefore(count: number, isBefore: (row: number) => boolean): number {
  return countWhile(count, (place) => {
    try {
      return isBefore(place + 1);
    } catch (error) {
      if (isForgotten(error)) return true;
      throw error;
    }
  });
}

function isForgotten(error: unknown): boolean {
  return error instanceof ArchiveError && error.code === "ARCHIVE_FORGOTTEN";
}
