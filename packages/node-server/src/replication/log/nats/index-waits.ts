import { LogError } from "../replicated-log.ts";

interface IndexWait {
  readonly index: number;
  readonly reached: () => void;
}

/** The readers that wait until the replica has applied an index. */
export class IndexWaits {
  readonly #waits = new Set<IndexWait>();
  readonly #applied: () => number;

  constructor(applied: () => number) {
    this.#applied = applied;
  }

  /** @throws LogError `replica_behind` */
  async until(index: number, timeoutMs: number): Promise<void> {
    if (this.#applied() >= index) return;
    await new Promise<void>((resolve, reject) => {
      const wait: IndexWait = {
        index,
        reached: () => {
          clearTimeout(timer);
          this.#waits.delete(wait);
          resolve();
        },
      };
      const timer = setTimeout(() => {
        this.#waits.delete(wait);
        reject(new LogError("replica_behind", `at ${this.#applied()}, not yet at ${index}`));
      }, timeoutMs);
      this.#waits.add(wait);
    });
  }

  /** Ends the waits whose index is applied. */
  release(): void {
    const index = this.#applied();
    for (const wait of this.#waits) if (wait.index <= index) wait.reached();
  }
}
