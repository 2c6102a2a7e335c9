// Lets `createMachine` skip the copy of a result that nobody reads, as on a follower or during replay.

import type { AppliedEntry } from "../../state-machine.ts";

/** A result that may be part of the machine's state. It must be read before the next entry is applied. */
export class LazyResult {
  readonly read: () => unknown;

  constructor(read: () => unknown) {
    this.read = read;
  }
}

export function readResult(result: unknown): unknown {
  return result instanceof LazyResult ? result.read() : result;
}

/**
 * Maps an `apply` function to its variant that may return a `LazyResult`. A machine that wraps such an `apply` is not in
 * the map and always gets copies: it may store them, so they must not depend on where the caller waits.
 */
export const lazyVariants: WeakMap<object, (entry: AppliedEntry<never>) => unknown> = new WeakMap();
