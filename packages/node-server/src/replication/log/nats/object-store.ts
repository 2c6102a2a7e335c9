// A book's files in JetStream's object store: its newest snapshot, and the archive. An object is a message that describes
// it, and chunks on a subject of their own. Either can be lost without the other.
//
// The client library writes objects. It does not read them here: each of its downloads leaves a consumer on the servers
// for five minutes, buffers without limit, and waits forever for a missing chunk.
//
// The leader replaces a missing snapshot within a minute, a corrupt one within an hour, and either at once for a new
// node. It retries a failed upload, and deletes abandoned chunks within 15 minutes. A node with an intact copy puts an
// archive file back. Each lists the bucket about every minute, and reads back four files a minute.
import {
  JetStreamApiCodes,
  JetStreamApiError,
  type JetStreamClient,
  type JetStreamManager,
  StorageType,
} from "@nats-io/jetstream";
import { Base64UrlPaddedCodec, type ObjectInfo, Objm, setSha256Backend } from "@nats-io/obj";

/** An upload that has sent nothing for this long is that of a killed node. */
const ABANDONED_MS = 5 * 60_000;

type Description = Pick<ObjectInfo, "nuid" | "chunks">;
/** Maps each subject to the number of its messages. */
type Counts = Readonly<Record<string, number>>;

export class BookObjects {
  readonly #client: JetStreamClient;
  readonly #streams: JetStreamManager["streams"];
  readonly #bucket: string;
  readonly #replicas: number;
  /** The descriptions of the last listing. Each holds while all its chunks are there. */
  #described = new Map<string, Description | undefined>();

  constructor(client: JetStreamClient, manager: JetStreamManager, bucket: string, replicas: number) {
    // The library's default is a hash in JavaScript, which holds up requests.
    setSha256Backend("native");
    this.#client = client;
    this.#streams = manager.streams;
    this.#bucket = bucket;
    this.#replicas = replicas;
  }

  /** Whether the object is there with all its chunks. */
  async has(name: string): Promise<boolean> {
    const found = await this.#describe(name);
    return found !== undefined && this.#isWhole(found, await this.#count(this.#chunksOf(found)));
  }

  /** Maps the name of each object that begins with `prefix` to whether it has all its chunks. */
  async list(prefix: string): Promise<Map<string, boolean>> {
    const counts = await this.#count(">");
    const names = this.#namesIn(counts);
    this.#described = new Map(names.map((name) => [name, this.#described.get(name)]));
    const listed = new Map<string, boolean>();
    for (const name of names.filter((each) => each.startsWith(prefix))) {
      if (!this.#isWhole(this.#described.get(name), counts))
        this.#described.set(name, await this.#describe(name));
      listed.set(name, this.#isWhole(this.#described.get(name), counts));
    }
    return listed;
  }

  /** It creates the bucket if that is missing, so a book that stores nothing needs no permission for one. */
  async put(name: string, data: AsyncIterable<Uint8Array>): Promise<void> {
    const store = await new Objm(this.#client).create(this.#bucket, {
      description: "Snapshots and archive of a book of Quorumbook. Its stream is useless without them.",
      storage: StorageType.File,
      replicas: this.#replicas,
    });
    await store.put({ name }, ReadableStream.from(data));
  }

  /** The caller must check the bytes. @throws if the object or a chunk is missing */
  async *get(name: string): AsyncGenerator<Uint8Array> {
    const found = await this.#describe(name);
    if (found === undefined) throw new Error(`the object store has no ${name}`);
    for (let read = 0, seq = 1; read < found.chunks; read++) {
      const next = { seq, next_by_subj: this.#chunksOf(found) };
      const chunk = await this.#streams.getMessage(this.#stream, next);
      if (chunk === null) throw new Error(`the object store has only a part of ${name}`);
      yield chunk.data;
      seq = chunk.seq + 1;
    }
  }

  /** The library would leave a marker for each deleted object, forever. */
  async remove(name: string): Promise<void> {
    const found = await this.#describe(name);
    if (found !== undefined) await this.#purge(this.#chunksOf(found));
    await this.#purge(this.#subjectOf(name));
  }

  /** Deletes the chunks of uploads that were never finished. @param now the servers' time */
  async sweep(now: number): Promise<void> {
    await this.list("");
    const counts = await this.#count(">");
    const owned = new Set([...this.#described.values()].map((found) => found && this.#chunksOf(found)));
    const abandoned = new Set<string>();
    for (const subject of Object.keys(counts)) {
      if (!subject.startsWith(`$O.${this.#bucket}.C.`) || owned.has(subject)) continue;
      const last = await this.#streams.getMessage(this.#stream, { last_by_subj: subject });
      if (last !== null && now - last.time.getTime() > ABANDONED_MS) abandoned.add(subject);
    }
    if (abandoned.size === 0) return;
    // Deleting must not rest on remembered descriptions, because another node may have replaced an object.
    for (const name of this.#namesIn(await this.#count(">"))) {
      const found = await this.#describe(name);
      this.#described.set(name, found);
      if (found !== undefined) abandoned.delete(this.#chunksOf(found));
    }
    for (const subject of abandoned) await this.#purge(subject);
  }

  get #stream(): string {
    return `OBJ_${this.#bucket}`;
  }

  #subjectOf(name: string): string {
    return `$O.${this.#bucket}.M.${Base64UrlPaddedCodec.encode(name)}`;
  }

  #chunksOf({ nuid }: Description): string {
    return `$O.${this.#bucket}.C.${nuid}`;
  }

  #namesIn(counts: Counts): string[] {
    const prefix = `$O.${this.#bucket}.M.`;
    return Object.keys(counts).flatMap((subject) =>
      subject.startsWith(prefix) ? Buffer.from(subject.slice(prefix.length), "base64url").toString() : [],
    );
  }

  #isWhole(found: Description | undefined, counts: Counts): boolean {
    return found !== undefined && counts[this.#chunksOf(found)] === found.chunks;
  }

  async #describe(name: string): Promise<Description | undefined> {
    const query = { last_by_subj: this.#subjectOf(name) };
    const info = (
      await this.#streams.getMessage(this.#stream, query).catch(unlessNoBucket)
    )?.json<ObjectInfo>();
    return info === undefined || info.deleted ? undefined : { nuid: info.nuid, chunks: info.chunks };
  }

  async #count(filter: string): Promise<Counts> {
    const info = await this.#streams.info(this.#stream, { subjects_filter: filter }).catch(unlessNoBucket);
    return info?.state.subjects ?? {};
  }

  async #purge(filter: string): Promise<void> {
    await this.#streams.purge(this.#stream, { filter }).catch(unlessNoBucket);
  }
}

function unlessNoBucket(error: unknown): undefined {
  if (error instanceof JetStreamApiError && error.code === JetStreamApiCodes.StreamNotFound) return undefined;
  throw error;
}
