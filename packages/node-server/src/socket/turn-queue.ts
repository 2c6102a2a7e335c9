// Spreads background work over turns of the event loop, so that bets and heartbeats run in between.

const TURN_MS_MAX = 4;

export class TurnQueue {
  readonly #tasks: (() => void)[] = [];
  #isScheduled = false;

  /** Runs the task later, after those that already wait. It must not throw. */
  add(task: () => void): void {
    this.#tasks.push(task);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled || this.#tasks.length === 0) return;
    this.#isScheduled = true;
    setImmediate(() => {
      const end = performance.now() + TURN_MS_MAX;
      let left = this.#tasks.length;
      do this.#tasks.shift()?.();
      while (--left > 0 && performance.now() < end);
      this.#isScheduled = false;
      this.#schedule();
    });
  }
}
