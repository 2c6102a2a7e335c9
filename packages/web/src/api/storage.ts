// Browser storage can be blocked or full. The page then keeps its values in memory until a reload.

export class SafeStorage {
  readonly #open: () => Pick<Storage, "getItem" | "setItem" | "removeItem">;
  /** Values that the browser did not take. */
  readonly #unsaved = new Map<string, string | null>();

  /** @param open returns the storage; even that throws if it is blocked */
  constructor(open: () => Pick<Storage, "getItem" | "setItem" | "removeItem">) {
    this.#open = open;
  }

  getItem(key: string): string | null {
    try {
      return this.#unsaved.has(key) ? (this.#unsaved.get(key) ?? null) : this.#open().getItem(key);
    } catch {
      return null;
    }
  }

  /** @param value null removes the key */
  setItem(key: string, value: string | null): void {
    try {
      if (value === null) this.#open().removeItem(key);
      else this.#open().setItem(key, value);
      this.#unsaved.delete(key);
    } catch {
      // A full storage must not bring back the older value after a reload.
      if (value !== null) this.setItem(key, null);
      this.#unsaved.set(key, value);
    }
  }

  /** A list that is stored as JSON under this key. Anything else that is found there counts as empty. */
  list<Item>(key: string): { load(): readonly Item[]; save(items: readonly Item[]): void } {
    return {
      load: () => {
        try {
          const items: unknown = JSON.parse(this.getItem(key) ?? "[]");
          return Array.isArray(items) ? (items as Item[]) : [];
        } catch {
          return [];
        }
      },
      save: (items) => this.setItem(key, JSON.stringify(items)),
    };
  }
}
