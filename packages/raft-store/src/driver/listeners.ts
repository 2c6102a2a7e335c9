import type { Scheduler } from "../runtime.ts";
import type { RaftEvent, RaftListener } from "./raft-events.ts";

/** Warnings kept for the first listener. */
const EARLY_WARNINGS_MAX = 100;

/** A node's listeners. The first one for warnings also receives earlier ones, and every one receives an earlier failure. */
export class Listeners {
  readonly #scheduler: Pick<Scheduler, "endOfTurn">;
  /** Each listener takes one type of event, or all. */
  readonly #listeners = new Map<RaftListener, RaftEvent["type"] | undefined>();
  readonly #earlyWarnings: RaftEvent[] = [];
  #fatal: RaftEvent | undefined;
  #ready: RaftEvent | undefined;
  #fallback: RaftListener | undefined;
  /** What no listener has taken before the fallback was set. */
  #unhandled: RaftEvent[] = [];

  constructor(scheduler: Pick<Scheduler, "endOfTurn">) {
    this.#scheduler = scheduler;
  }

  /**
   * @param only the one type of event that the listener takes. A listener for `ready` also receives an earlier one
   * @returns a function that removes the listener
   */
  add(listener: RaftListener, only?: RaftEvent["type"]): () => void {
    this.#listeners.set(listener, only);
    this.#unhandled = this.#unhandled.filter(({ type }) => !takes(only, type));
    const missed = takes(only, "warning") ? this.#earlyWarnings.splice(0) : [];
    if (this.#fatal !== undefined && takes(only, "fatal")) missed.push(this.#fatal);
    if (this.#ready !== undefined && only === "ready") missed.push(this.#ready);
    for (const event of missed) this.#scheduler.endOfTurn(() => listener(event));
    return () => this.#listeners.delete(listener);
  }

  onUnhandled(fallback: RaftListener): void {
    this.#fallback = fallback;
    for (const event of this.#unhandled.splice(0)) fallback(event);
  }

  emit(event: RaftEvent): void {
    if (event.type === "fatal") this.#fatal = event;
    if (event.type === "ready") this.#ready = event;
    let isTaken = false;
    for (const [listener, only] of this.#listeners) {
      if (!takes(only, event.type)) continue;
      isTaken = true;
      listener(event);
    }
    if (!isTaken && event.type === "warning" && this.#earlyWarnings.length < EARLY_WARNINGS_MAX)
      this.#earlyWarnings.push(event);
    if (isTaken || (event.type !== "warning" && event.type !== "fatal")) return;
    if (this.#fallback !== undefined) this.#fallback(event);
    else if (event.type === "fatal" || this.#unhandled.length < EARLY_WARNINGS_MAX)
      this.#unhandled.push(event);
  }

  readonly warn = (message: string, code?: "tls"): void =>
    this.emit({ type: "warning", message, ...(code && { code }) });
}

function takes(only: RaftEvent["type"] | undefined, type: RaftEvent["type"]): boolean {
  return only === undefined || only === type;
}
