import type { Scheduler } from "../runtime.ts";

/**
 * Work at the end of a turn of the event loop: first `flush`, then the `endOfTurn` callbacks in order, then the `last`
 * ones. Callbacks that `flush` passes to `endOfTurn` run in the same turn.
 */
export class TurnEnd implements Pick<Scheduler, "endOfTurn"> {
  readonly #scheduler: Scheduler;
  readonly #flush: () => void;
  #following: (() => void)[] = [];
  #last: (() => void)[] = [];
  #scheduled = false;

  constructor(scheduler: Scheduler, flush: () => void) {
    this.#scheduler = scheduler;
    this.#flush = flush;
  }

  /** Schedules `flush` for the end of this turn. */
  soon(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    this.#scheduler.endOfTurn(() => this.#end());
  }

  endOfTurn(callback: () => void): void {
    this.#following.push(callback);
    this.soon();
  }

  /** Runs the callback after all other work of this turn. */
  last(callback: () => void): void {
    this.#last.push(callback);
    this.soon();
  }

  #end(): void {
    this.#flush();
    // Cleared after the flush, so that work queued by the flush does not schedule another turn.
    this.#scheduled = false;
    const following = this.#following;
    this.#following = [];
    for (const callback of following) callback();
    const last = this.#last;
    this.#last = [];
    for (const callback of last) callback();
  }
}
