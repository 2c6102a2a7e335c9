import type { Scheduler } from "../runtime.ts";
import type { RaftEvent, RaftListener } from "./raft-events.ts";

/** Warnings kept for the first listener. */
const EARLY_WARNINGS_MAX = 100;

/** A node's listeners. The first one also receives earlier warnings, and every one receives an earlier failure. */
export class Listeners {
  readonly #scheduler: Scheduler;
  readonly #listeners = new Set<RaftListener>();
  readonly #earlyWarnings: RaftEvent[] = [];
  #fatal: RaftEvent | undefined;

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  /** @returns a function that removes the listener */
  add(listener: RaftListener): () => void {
    this.#listeners.add(listener);
    const missed = this.#earlyWarnings.splice(0);
    if (this.#fatal !== undefined) missed.push(this.#fatal);
    for (const event of missed) this.#scheduler.endOfTurn(() => listener(event));
    return () => this.#listeners.delete(listener);
  }

  emit(event: RaftEvent): void {
    if (event.type === "fatal") this.#fatal = event;
    if (
      this.#listeners.size === 0 &&
      event.type === "warning" &&
      this.#earlyWarnings.length < EARLY_WARNINGS_MAX
    )
      this.#earlyWarnings.push(event);
    for (const listener of this.#listeners) listener(event);
  }

  readonly warn = (message: string): void => this.emit({ type: "warning", message });
}
