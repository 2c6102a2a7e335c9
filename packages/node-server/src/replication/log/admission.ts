// Limits how many commands wait for the log, with slow start and back-off as in TCP (RFC 5681, section 3.1). A command
// that is refused here has a known outcome; one that times out does not.

/** The initial limit. Even a slow log answers this many in seconds. */
export const WAITING_AT_FIRST = 1_000;
/** The highest limit. It bounds waiting time; memory is only 200 bytes a command. */
export const WAITING_MAX = 10_000;
/** A slower answer, in milliseconds, means that too many commands wait. */
export const SLOW_MS = 500;

/** Each slow answer lowers the limit by this much. Each fast one raises it by one. */
const BACK_OFF = 4;

export class Admission {
  #waiting = 0;
  #limit = WAITING_AT_FIRST;

  /** Commands that wait for their commit. */
  get waiting(): number {
    return this.#waiting;
  }

  /** Returns false if the limit is reached. */
  enter(): boolean {
    if (this.#waiting >= this.#limit) return false;
    this.#waiting += 1;
    return true;
  }

  /** @param waitedMs from `enter` to the answer, or until the answer was given up */
  leave(waitedMs: number): void {
    this.#waiting -= 1;
    if (waitedMs > SLOW_MS) this.#limit = Math.max(WAITING_AT_FIRST, this.#limit - BACK_OFF);
    else if (this.#limit < WAITING_MAX) this.#limit += 1;
    // What was learnt under load does not hold for a burst after a pause.
    if (this.#waiting === 0) this.#limit = WAITING_AT_FIRST;
  }
}
