// The archive's files in the object store, and the files that nodes have asked each other to put back.
import { LogError, type SharedFiles } from "../replicated-log.ts";
import type { BookObjects } from "./object-store.ts";
import type { Presence } from "./presence.ts";
import { ARCHIVE_PREFIX } from "./shared-snapshots.ts";

/** A sign of life names this many files at most. */
const LACKS_MAX = 16;
/** A file stays in the signs of life for this long, so that a busy node does not miss it. */
const ASK_MS = 5_000;

export interface ArchiveObjectsHost {
  /** Undefined until the servers are connected. */
  readonly objects: () => BookObjects | undefined;
  readonly presence: Presence;
}

export class ArchiveObjects implements SharedFiles {
  readonly #host: ArchiveObjectsHost;
  /** Maps each file that this node has asked for to the monotonic time of that. */
  readonly #lacks = new Map<string, number>();

  constructor(host: ArchiveObjectsHost) {
    this.#host = host;
  }

  async has(name: string): Promise<boolean> {
    return await this.#objects.has(ARCHIVE_PREFIX + name);
  }

  async list(): Promise<ReadonlyMap<string, boolean>> {
    const listed = await this.#objects.list(ARCHIVE_PREFIX);
    return new Map([...listed].map(([name, isWhole]) => [name.slice(ARCHIVE_PREFIX.length), isWhole]));
  }

  async put(name: string, data: AsyncIterable<Uint8Array>): Promise<void> {
    await this.#objects.put(ARCHIVE_PREFIX + name, data);
  }

  async *get(name: string): AsyncGenerator<Uint8Array> {
    yield* this.#objects.get(ARCHIVE_PREFIX + name);
  }

  async remove(name: string): Promise<void> {
    await this.#objects.remove(ARCHIVE_PREFIX + name);
  }

  askFor(name: string): void {
    if (this.#lacks.size < LACKS_MAX) this.#lacks.set(name, performance.now());
  }

  askedFor(): readonly string[] {
    return this.#host.presence.all(performance.now()).flatMap(({ lacks }) => lacks ?? []);
  }

  /** Returns what this node has asked for lately. */
  lacks(): string[] {
    for (const [name, at] of this.#lacks) if (performance.now() - at > ASK_MS) this.#lacks.delete(name);
    return [...this.#lacks.keys()];
  }

  get #objects(): BookObjects {
    const objects = this.#host.objects();
    if (objects === undefined) throw new LogError("no_leader", "the NATS servers are not connected yet");
    return objects;
  }
}
