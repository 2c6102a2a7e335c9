// A large book may take any time to load. So the launcher's time limits count from a node's last progress.

import { httpJson } from "../lib/http-json.ts";
import { until } from "../lib/until.ts";
import type { Managed } from "../processes/managed-process.ts";

/** How long a server may stay unready without any progress, in ms. */
export const READY_MS = 120_000;
const ASK_EVERY_MS = 10_000;
const RESPONSE_MS = 2_000;

/** Asks a node that is not ready for a count that changes with its progress, and for what it is doing. */
export async function loadOf(readyUrl: string): Promise<Record<"progress" | "activity", string | undefined>> {
  const headers = (await httpJson(readyUrl, { timeoutMs: RESPONSE_MS }).catch(() => undefined))?.headers;
  return {
    progress: headers?.["book-progress"]?.toString(),
    activity: headers?.["book-loading"]?.toString(),
  };
}

export class ProgressDeadline {
  readonly #nodes: readonly Managed[];
  /** The highest count of each node. So a node that keeps crashing at the same point makes no progress. */
  readonly #reached = new Map<Managed, number>();
  #renewedAt = performance.now();
  #askedAt = performance.now();

  constructor(nodes: readonly Managed[]) {
    this.#nodes = nodes;
  }

  renew(): void {
    this.#renewedAt = performance.now();
  }

  async hasPassed(): Promise<boolean> {
    if (performance.now() - this.#askedAt >= ASK_EVERY_MS) {
      this.#askedAt = performance.now();
      for (const node of this.#nodes) {
        const progress = Number((await loadOf(node.spec.readyUrl)).progress ?? 0);
        if (progress <= (this.#reached.get(node) ?? 0)) continue;
        this.#reached.set(node, progress);
        this.renew();
      }
    }
    return performance.now() - this.#renewedAt > READY_MS;
  }

  /** Waits for a value other than false. @returns undefined if the deadline passes first */
  async until<Value>(condition: () => Value | false | Promise<Value | false>): Promise<Value | undefined> {
    const ended = await until(async () => {
      const [isLast, value] = [await this.hasPassed(), await condition()];
      return value === false ? isLast && { value: undefined } : { value };
    }, Number.POSITIVE_INFINITY);
    return ended?.value;
  }
}
