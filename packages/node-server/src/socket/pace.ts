import type { ConflationClock } from "./conflation.ts";

/** Does its work when it is asked to, but at most once an interval. It has no timer while nobody asks. */
export class Pace {
  readonly #clock: ConflationClock;
  intervalMs: number;
  readonly #work: () => void;
  #doneAt = Number.NEGATIVE_INFINITY;
  #cancel: (() => void) | undefined;

  constructor(clock: ConflationClock, intervalMs: number, work: () => void) {
    this.#clock = clock;
    this.intervalMs = intervalMs;
    this.#work = work;
  }

  request(): void {
    this.#cancel ??= this.#clock.after(
      Math.max(0, this.#doneAt + this.intervalMs - this.#clock.now()),
      () => {
        this.#cancel = undefined;
        this.#doneAt = this.#clock.now();
        this.#work();
      },
    );
  }

  cancel(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }
}
