// What the step to the newest version can ask of staff. docs/reference/book-versions.md has all that it changes.
import type { Book } from "@quorumbook/betting-core";

export const STEP_HEADING = "What the next version asks of staff:";

/** One sentence for each effect that this book can meet, and one for its remedy. */
export function stepDuties(book: Pick<Book, "rules" | "guards">): string[] {
  const { payments, refuseImplausibleOdds } = book.rules();
  const duties = [
    "a market can have several stops, and opens only when all have ended. If one stays suspended, look at its stops on the desk, and resume it there.",
    "betting stops at the earlier start if a file or a feed disputes a match's start. Correct the start, or resume the match.",
    refuseImplausibleOdds === true &&
      "an older market whose odds are a sure win is suspended. Give it new prices.",
    "a waiting correction stops the cash-out of the accumulators that it would change, and a feed's proposed start holds the money that it would take. Decide them in the inbox.",
    book.guards().secondPerson.length > 0 &&
      "a result that still waits for a second admin can be stale, and a waiting void or real start holds only its original sums. Decide them before the step, or resubmit them after it.",
    payments === "cashier" &&
      "a withdrawal that a person has claimed or released long ago can go on hold. Make sure that it is unpaid, and release it in the inbox.",
  ];
  return duties.filter((duty) => duty !== false).map((duty) => `From version 10, ${duty}`);
}
