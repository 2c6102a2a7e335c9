import type { Scheduler } from "../runtime.ts";

/**
 * Work at the end of a turn of the event loop: first `flush`, then the `endOfTurn` callbacks in order, then the `last`
 * ones. What `flush` itself gives to `endOfTurn` is done before this turn ends, not a turn later.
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

  /** Has `flush` run at the end of this turn. */
  soon(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    this.#scheduler.endOfTurn(() => this.#end());
  }

  endOfTurn(callback: () => void): void {
    this.#following.push(callback);
    this.soon();
  }

  /** Once all the rest of this turn is done. */
  last(callback: () => void): void {
    this.#last.push(callback);
    this.soon();
  }

  #end(): void {
    this.#flush();
    // Until here, what the flush asked for is of this turn.
    this.#scheduled = false;
    const following = this.#following;
    this.#following = [];
    for (const callback of following) callback();
    const last = this.#last;
    this.#last = [];
    for (const callback of last) callback();
  }
}
