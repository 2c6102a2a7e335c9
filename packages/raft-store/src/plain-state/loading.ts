// Until its node has caught up, the state of `createMachine` lacks commands, and would look as if they were lost.

const loading = new WeakSet<object>();

export function checkLoaded(machine: object): void {
  if (loading.has(machine))
    throw new Error(
      "the machine's state is still loading. First await store.readBarrier(), or wait for the event ready",
    );
}

/** Hides a machine's state from its program, but not from the store's own calls. */
export class Loading {
  readonly #machine: object;
  isOver = false;

  constructor(machine: object) {
    this.#machine = machine;
    loading.add(machine);
  }

  end(): void {
    this.isOver = true;
    loading.delete(this.#machine);
  }

  /** Returns an adapter whose methods may read the state, as an `apply` or a `digest` of the program may. */
  allow<Adapter extends object>(adapter: Adapter): Adapter {
    if (!("state" in this.#machine)) return adapter;
    const allowed =
      (method: (...given: unknown[]) => unknown) =>
      (...given: unknown[]) => {
        if (this.isOver) return method(...given);
        loading.delete(this.#machine);
        try {
          return method(...given);
        } finally {
          if (!this.isOver) loading.add(this.#machine);
        }
      };
    const entries = Object.entries(adapter).map(([name, value]) => [
      name,
      typeof value === "function" ? allowed(value) : value,
    ]);
    return Object.fromEntries(entries) as Adapter;
  }
}
