// libuv's pool. A call for a file or a name keeps one of its threads until it returns, whether or not anybody still waits.
import { count } from "../counters.ts";

/** @param done gives the thread back */
type Work = (done: () => void) => void;

export class FileThreads {
  /** So many calls wait for a folder or a name server that hangs. A process cannot exit while one does. */
  hanging = 0;
  readonly #waiting: { readonly work: Work; readonly isLookup: boolean }[] = [];
  #busy = 0;
  #lookups = 0;
  readonly #size: number;

  constructor(env: NodeJS.ProcessEnv) {
    this.#size = Number(env["UV_THREADPOOL_SIZE"] ?? 4);
  }

  get waiting(): number {
    return this.#waiting.length;
  }

  /** libuv gives at most half of its threads to lookups of names. */
  run(work: Work, isLookup = false): void {
    this.#waiting.push({ work, isLookup });
    this.#begin();
    if (this.#waiting.length > 0) count("a call waits for a file thread");
  }

  #begin(): void {
    const place = this.#waiting.findIndex(({ isLookup }) => !isLookup || this.#lookups < this.#size / 2);
    if (place < 0 || this.#busy === this.#size) return;
    const { work, isLookup } = this.#waiting.splice(place, 1)[0]!;
    this.#busy++;
    this.#lookups += Number(isLookup);
    work(() => {
      this.#busy--;
      this.#lookups -= Number(isLookup);
      this.#begin();
    });
  }
}
