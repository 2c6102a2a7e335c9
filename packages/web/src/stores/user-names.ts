// The book knows users by id. This store asks auth-server for their names, many in one request.
import { type Signal, signal } from "@preact/signals";
import type { Answer } from "@quorumbook/client";

const IDS_PER_REQUEST = 50;

interface Source {
  usersById(
    ids: readonly string[],
  ): Promise<Answer<{ readonly items: readonly { id: string; username?: string; shownName?: string }[] }>>;
}

export class UserNames {
  readonly #source: Source;
  readonly #prefersShown: () => boolean;
  readonly #isId: (id: string) => boolean;
  /** Null is a user without a name. */
  readonly #names = new Map<string, Signal<string | null | undefined>>();
  readonly #wanted = new Set<string>();

  /** @param isId says which ids the source may know */
  constructor(source: Source, prefersShown = () => true, isId = (id: string) => /^\d{1,15}$/.test(id)) {
    this.#isId = isId;
    this.#prefersShown = prefersShown;
    this.#source = source;
  }

  /** Undefined until the name has arrived; a component that asked is then drawn again. */
  of(userId: string): string | undefined {
    if (!this.#names.has(userId) && this.#isId(userId)) {
      this.#names.set(userId, signal(undefined));
      this.#wanted.add(userId);
      queueMicrotask(() => void this.#readWanted());
    }
    return this.#names.get(userId)?.value ?? undefined;
  }

  /** Whether the name is still on its way. */
  isPending(userId: string): boolean {
    return this.#names.has(userId) && this.#names.get(userId)?.value === undefined;
  }

  /** Takes a name that the user has just changed. */
  set(userId: string, name: string): void {
    const known = this.#names.get(userId);
    if (known) known.value = name;
  }

  async #readWanted(): Promise<void> {
    const ids = [...this.#wanted].slice(0, IDS_PER_REQUEST);
    if (ids.length === 0) return;
    for (const id of ids) this.#wanted.delete(id);
    const answer = await this.#source.usersById(ids);
    for (const id of ids) {
      const name = this.#names.get(id);
      const user = answer.ok ? answer.value.items.find((each) => each.id === id) : undefined;
      if (answer.ok && name)
        name.value = (this.#prefersShown() ? user?.shownName : undefined) ?? user?.username ?? null;
      else this.#names.delete(id);
    }
  }
}
