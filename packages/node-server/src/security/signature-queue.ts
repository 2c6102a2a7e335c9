// A crowd that bets at one signal brings thousands of unknown tokens. Checking all at once would block the event loop for
// a second, and put them ahead of the log's writes in the thread pool.
import { ProblemError } from "../contract/problem-codes.ts";

/** A turn applies about as many bets while their code is not compiled yet. With more, the book would fall behind its log. */
export const CHECKS_PER_TURN = 16;
/** A node works off this many within a request's deadline. */
export const CHECKS_WAITING_MAX = 2_048;

export class SignatureQueue {
  readonly #waiting: (() => void)[] = [];
  /** The checks that have begun in this turn of the event loop. */
  #begun = 0;

  /**
   * @returns undefined if a check may begin at once, or else a promise of its turn
   * @throws ProblemError `overloaded`
   */
  enter(mayBeRefused = true): Promise<void> | undefined {
    if (this.#begun === 0) setImmediate(() => this.#nextTurn());
    if (this.#begun++ < CHECKS_PER_TURN) return undefined;
    if (!mayBeRefused || this.#waiting.length < CHECKS_WAITING_MAX)
      return new Promise((begin) => this.#waiting.push(begin));
    const detail = "Too many tokens are waiting to be verified; nothing was changed. Try again.";
    throw new ProblemError({ code: "overloaded", detail, retryAfter: 1 });
  }

  #nextTurn(): void {
    const due = this.#waiting.splice(0, CHECKS_PER_TURN);
    this.#begun = due.length;
    if (due.length > 0) setImmediate(() => this.#nextTurn());
    for (const begin of due) begin();
  }
}
