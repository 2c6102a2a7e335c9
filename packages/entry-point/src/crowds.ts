// When a crowd misses a kept answer, its first request goes to a node, and the others wait for that one.

/** The first client may read slowly or leave, and its answer may be one that is not kept. */
const WAIT_MS_MAX = 100;

interface Crowd {
  readonly waiting: (() => void)[];
  readonly timer: NodeJS.Timeout;
}

export class Crowds {
  readonly #byKey = new Map<string, Crowd>();

  /** @returns false for the first request, which must go on. For the others, `resume` is called once. */
  join(key: string, resume: () => void): boolean {
    const crowd = this.#byKey.get(key);
    if (crowd === undefined)
      this.#byKey.set(key, { waiting: [], timer: setTimeout(() => this.release(key), WAIT_MS_MAX) });
    else crowd.waiting.push(resume);
    return crowd !== undefined;
  }

  release(key: string): void {
    const crowd = this.#byKey.get(key);
    if (crowd === undefined) return;
    this.#byKey.delete(key);
    clearTimeout(crowd.timer);
    for (const resume of crowd.waiting) resume();
  }
}
