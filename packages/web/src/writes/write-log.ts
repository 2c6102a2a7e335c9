// The writes whose outcome their user has not seen yet. All tabs share them, so each change begins at the storage.
import { type ReadonlySignal, signal } from "@preact/signals";
import { isDecided, type Write } from "./write.ts";

export interface WriteStorage {
  load(): readonly Write[];
  save(writes: readonly Write[]): void;
}

const WRITES_MAX = 200;

export class WriteLog {
  readonly #storage: WriteStorage;
  readonly #all = signal<readonly Write[]>([]);
  /** Oldest first, and of all users of this browser. */
  readonly all: ReadonlySignal<readonly Write[]> = this.#all;

  constructor(storage: WriteStorage) {
    this.#storage = storage;
    this.refresh();
  }

  /** Takes over what other tabs have stored. */
  refresh(): void {
    this.#all.value = this.#storage.load();
  }

  read(): readonly Write[] {
    return this.#storage.load();
  }

  find(key: string): Write | undefined {
    return this.read().find((write) => write.key === key);
  }

  add(write: Write): void {
    const others = this.read().filter(({ key }) => key !== write.key);
    const dropped = others.length < WRITES_MAX ? undefined : (others.find(isDecided) ?? others[0]);
    this.#save([...others.filter((other) => other !== dropped), write]);
  }

  change(key: string, change: Partial<Write>): void {
    this.#save(this.read().map((write) => (write.key === key ? { ...write, ...change } : write)));
  }

  remove(isGone: (write: Write) => boolean): void {
    this.#save(this.read().filter((write) => !isGone(write)));
  }

  #save(writes: readonly Write[]): void {
    this.#storage.save(writes);
    this.#all.value = writes;
  }
}
