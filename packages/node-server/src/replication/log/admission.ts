// Limits how many commands wait for the log, with slow start and back-off as in TCP (RFC 5681, section 3.1). A command
// that is refused here has a known outcome; one that times out does not.

/** The limit starts here. Even a slow log answers this many commands within seconds. */
export const WAITING_AT_FIRST = 1_000;
/** The limit never grows above this. It bounds the waiting time; a command takes only 200 bytes of memory. */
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

  /** Frees a command's place. @param waitedMs the time from `enter` until the answer came or was given up */
  leave(waitedMs: number): void {
    this.#waiting -= 1;
    if (waitedMs > SLOW_MS) this.#limit = Math.max(WAITING_AT_FIRST, this.#limit - BACK_OFF);
    else if (this.#limit < WAITING_MAX) this.#limit += 1;
    // A limit that grew under steady load is too high for a burst after a pause, so it starts again.
    if (this.#waiting === 0) this.#limit = WAITING_AT_FIRST;
  }
}
