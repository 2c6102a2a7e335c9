import type { Effects, Input } from "../core/effects.ts";
import type { RaftCore } from "../core/raft-core.ts";

/**
 * Feeds inputs to the core one at a time, and performs each step's effects before the next step. Inputs that arise
 * meanwhile are queued. Any error stops the loop permanently.
 */
export class StepLoop {
  readonly #core: RaftCore;
  readonly #perform: (effects: Effects, input: Input) => void;
  readonly #onFailed: (error: unknown) => void;
  readonly #inputs: Input[] = [];
  #stepping = false;
  #stopped = false;

  constructor(
    core: RaftCore,
    perform: (effects: Effects, input: Input) => void,
    onFailed: (error: unknown) => void,
  ) {
    this.#core = core;
    this.#perform = perform;
    this.#onFailed = onFailed;
  }

  push(input: Input): void {
    this.#inputs.push(input);
    if (this.#stepping) return;
    this.#stepping = true;
    try {
      for (let next = this.#inputs.shift(); next !== undefined; next = this.#inputs.shift()) {
        if (this.#stopped) return;
        this.#perform(this.#core.step(next), next);
      }
    } catch (error) {
      this.#stopped = true;
      this.#onFailed(error);
    } finally {
      this.#stepping = false;
    }
  }

  stop(): void {
    this.#stopped = true;
  }
}
