import type { RaftError } from "../../errors.ts";
import type { LogIndex } from "../../units.ts";

interface Waiter {
  readonly atLeast: LogIndex;
  readonly resolve: (index: LogIndex) => void;
  readonly reject: (error: RaftError) => void;
}

/** Callers that wait for a snapshot, each with the least index that it needs. */
export class SnapshotRequests {
  #waiters: Waiter[] = [];

  get any(): boolean {
    return this.#waiters.length > 0;
  }

  add(atLeast: LogIndex): Promise<LogIndex> {
    return new Promise((resolve, reject) => {
      this.#waiters.push({ atLeast, resolve, reject });
    });
  }

  /** A snapshot up to `index` is durable and the latest. */
  taken(index: LogIndex): void {
    const served = this.#waiters.filter(({ atLeast }) => atLeast <= index);
    this.#waiters = this.#waiters.filter(({ atLeast }) => atLeast > index);
    for (const { resolve } of served) resolve(index);
  }

  /** Rejects all waiting callers. */
  refuse(error: RaftError): void {
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const { reject } of waiters) reject(error);
  }
}
