import { type Cluster, NodeFailure } from "./cluster.ts";

/** After this time-out a client tries another node, because a suspended process never replies. */
const TIMEOUT_MS = 1000;

/** Clients that continuously write new ids and record the outcomes. */
export class Writers {
  readonly acknowledged = new Set<number>();
  readonly unknown = new Set<number>();
  readonly #cluster: Cluster;
  readonly #pad: string;
  readonly #running: Promise<void>[] = [];
  readonly #unanswered = new Set<Promise<unknown>>();
  #nextId = 1;
  #stopping = false;
  #unexpectedError: unknown;
  #lastAcknowledgedMs = performance.now();
  #longestGapMs = 0;

  constructor(cluster: Cluster, count: number, padBytes: number) {
    this.#cluster = cluster;
    this.#pad = "x".repeat(padBytes);
    for (let i = 0; i < count; i++) this.#running.push(this.#write(i));
  }

  /** Resolves once `count` more writes are acknowledged. */
  async progress(count: number): Promise<void> {
    const goal = this.acknowledged.size + count;
    while (this.acknowledged.size < goal) {
      if (this.#unexpectedError !== undefined) throw this.#unexpectedError;
      await new Promise((resolve) => setTimeout(resolve, 2));
    }
  }

  /** The longest time without any acknowledged write since the last call, in milliseconds: the outage as clients see it. */
  takeLongestGapMs(): number {
    const longest = Math.max(this.#longestGapMs, performance.now() - this.#lastAcknowledgedMs);
    this.#longestGapMs = 0;
    return longest;
  }

  async stop(): Promise<void> {
    this.#stopping = true;
    await Promise.all(this.#running);
    // A node that has stalled may still commit a write that its client has given up.
    await Promise.allSettled(this.#unanswered);
    if (this.#unexpectedError !== undefined) throw this.#unexpectedError;
  }

  async #write(client: number): Promise<void> {
    let id = this.#nextId++;
    for (let turn = client; !this.#stopping; turn++) {
      const nodes = [...this.#cluster.nodes.values()];
      const node = nodes[turn % nodes.length];
      try {
        if (node !== undefined) {
          const answer = node.ask({ type: "submit", id, pad: this.#pad, timeoutMs: 3000 });
          this.#unanswered.add(answer);
          await withTimeout(answer.finally(() => this.#unanswered.delete(answer)));
        }
        this.#noteAcknowledged(id);
        id = this.#nextId++;
      } catch (error) {
        if (!(error instanceof NodeFailure) || error.retry === "no") {
          this.#unexpectedError = error;
          return;
        }
        if (error.retry === "same-key") {
          // This machine has no idempotency keys, so an id with an unknown outcome is not retried.
          this.unknown.add(id);
          id = this.#nextId++;
        } else {
          await new Promise((resolve) => setTimeout(resolve, 5));
        }
      }
    }
  }

  #noteAcknowledged(id: number): void {
    const now = performance.now();
    this.#longestGapMs = Math.max(this.#longestGapMs, now - this.#lastAcknowledgedMs);
    this.#lastAcknowledgedMs = now;
    this.acknowledged.add(id);
  }
}

async function withTimeout(answer: Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const timedOut = new Promise<never>((_, reject) => {
    const failure = new NodeFailure("PATIENCE", "same-key", `no answer for ${TIMEOUT_MS} ms`);
    timer = setTimeout(() => reject(failure), TIMEOUT_MS);
  });
  try {
    await Promise.race([answer, timedOut]);
  } finally {
    clearTimeout(timer);
  }
}
