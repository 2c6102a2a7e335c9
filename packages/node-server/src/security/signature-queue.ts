// A crowd that bets at one signal brings thousands of unknown tokens. Checking all at once would block the event loop for
// a second, and put them ahead of the log's writes in the thread pool.
import { ProblemError } from "../contract/problem-codes.ts";

/** A turn applies about as many bets while their code is not compiled yet. With more, the book would fall behind its log. */
export const CHECKS_PER_TURN = 16;
export const CHECKS_WAITING_MAX = 2_048;
/** A request that has waited longer is refused. It might not finish before the gateway's timeout, which leaves its outcome open. */
export const WAIT_MS_MAX = 4_000;
/** In seconds. A full queue takes about this long, so earlier retries would only add refusals to the load. */
const RETRY_AFTER = 3;

interface Check {
  readonly deadline: number;
  readonly begin: () => void;
  readonly refuse: (error: ProblemError) => void;
}

export class SignatureQueue {
  readonly #waiting: Check[] = [];
  /** The checks that have begun in this turn of the event loop. */
  #begun = 0;

  /**
   * @returns undefined if a check may begin at once, or else a promise of its turn
   * @throws ProblemError `overloaded`
   */
  enter(mayBeRefused = true): Promise<void> | undefined {
    if (this.#begun === 0) setImmediate(() => this.#nextTurn());
    if (this.#begun++ < CHECKS_PER_TURN) return undefined;
    if (mayBeRefused && this.#waiting.length >= CHECKS_WAITING_MAX) throw overloaded();
    const deadline = mayBeRefused ? performance.now() + WAIT_MS_MAX : Number.POSITIVE_INFINITY;
    return new Promise((begin, refuse) => this.#waiting.push({ deadline, begin, refuse }));
  }

  #nextTurn(): void {
    const now = performance.now();
    this.#begun = 0;
    while (this.#begun < CHECKS_PER_TURN) {
      const check = this.#waiting.shift();
      if (check === undefined) break;
      if (now > check.deadline) {
        check.refuse(overloaded());
      } else {
        this.#begun += 1;
        check.begin();
      }
    }
    if (this.#begun > 0) setImmediate(() => this.#nextTurn());
  }
}

function overloaded(): ProblemError {
  const detail = "Too many tokens are waiting to be verified; nothing was changed. Try again.";
  return new ProblemError({ code: "overloaded", detail, retryAfter: RETRY_AFTER });
}
