// Bounds the lines that requests can cause, so that a flood neither costs time nor pushes the rest out of the log.

const PERIOD_MS = 60_000;
const LINES_MAX = 100;
/** One user's broken program must not hide what happens to the others. */
const USER_LINES_MAX = 10;

export class LogLimit {
  readonly #onOmitted: (count: number) => void;
  readonly #linesByUser = new Map<string | undefined, number>();
  #lines = 0;
  #omitted = 0;

  /** @param onOmitted called at the end of each minute in which lines were left out */
  constructor(onOmitted: (count: number) => void) {
    this.#onOmitted = onOmitted;
  }

  /** Whether a line about this user may be logged now. All guests count as one. */
  allows(user: string | undefined): boolean {
    const own = this.#linesByUser.get(user) ?? 0;
    if (this.#lines === LINES_MAX || own === USER_LINES_MAX) {
      this.#omitted += 1;
      return false;
    }
    if (this.#lines === 0) setTimeout(() => this.#endPeriod(), PERIOD_MS).unref();
    this.#lines += 1;
    this.#linesByUser.set(user, own + 1);
    return true;
  }

  #endPeriod(): void {
    if (this.#omitted > 0) this.#onOmitted(this.#omitted);
    this.#linesByUser.clear();
    this.#lines = this.#omitted = 0;
  }
}
