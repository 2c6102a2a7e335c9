// A book's files in JetStream's object store: its newest snapshot, and the archive.
import { type JetStreamClient, StorageType } from "@nats-io/jetstream";
import { type ObjectStore, Objm } from "@nats-io/obj";

/** A download that stalls for this long has lost its server. */
const STALL_MS = 10_000;

export class BookObjects {
  readonly #open: () => Promise<ObjectStore>;
  #store: Promise<ObjectStore> | undefined;

  /** The bucket is made at the first use, so a book that needs none needs no permission for one. */
  constructor(client: JetStreamClient, name: string, replicas: number) {
    const description = "Snapshots and archive of a book of Quorumbook. Its stream is useless without them.";
    this.#open = () => new Objm(client).create(name, { description, storage: StorageType.File, replicas });
  }

  async has(name: string): Promise<boolean> {
    return (await (await this.#opened()).info(name))?.deleted === false;
  }

  async names(prefix: string): Promise<string[]> {
    return (await (await this.#opened()).list()).flatMap(({ name, deleted }) =>
      name.startsWith(prefix) && !deleted ? name : [],
    );
  }

  async put(name: string, data: AsyncIterable<Uint8Array>): Promise<void> {
    await (await this.#opened()).put({ name }, ReadableStream.from(data));
  }

  async *get(name: string): AsyncGenerator<Uint8Array> {
    const found = await (await this.#opened()).get(name);
    if (found === null) throw new Error(`the object store has no ${name}`);
    // This error can be ignored: reading fails too, and the callers check every byte themselves.
    found.error.catch(() => undefined);
    const reader = found.data.getReader();
    try {
      for (;;) {
        const stalled = setTimeout(() => void reader.cancel().catch(() => undefined), STALL_MS);
        const { done, value } = await reader.read().finally(() => clearTimeout(stalled));
        if (done) return;
        yield value;
      }
    } finally {
      reader.releaseLock();
    }
  }

  async remove(name: string): Promise<void> {
    if (await this.has(name)) await (await this.#opened()).delete(name);
  }

  #opened(): Promise<ObjectStore> {
    this.#store ??= this.#open().catch((error: unknown) => {
      this.#store = undefined;
      throw error;
    });
    return this.#store;
  }
}
