import type { File } from "./file-system.ts";

const BUFFER_BYTES = 64 << 10;
/** Each write also waits for a turn of the event loop, so a file gets this buffer from its first sync on. */
const LARGE_BUFFER_BYTES = 1 << 20;
/** A short sync delays the log's own syncs less. */
const SYNC_EVERY_BYTES = 4 << 20;

/**
 * Buffers sequential writes to a new file. Each write is a round trip to the thread pool, which costs more than copying
 * a chunk of a few kilobytes.
 */
export class BufferedWriter {
  readonly #file: File;
  #buffer = new Uint8Array(BUFFER_BYTES);
  #filled = 0;
  #writtenBytes = 0;
  #syncedBytes = 0;

  constructor(file: File) {
    this.#file = file;
  }

  /** The caller may reuse the parts on return. */
  async add(parts: readonly Uint8Array[]): Promise<void> {
    for (const part of parts) {
      for (let from = 0; from < part.length;) {
        const taken = part.subarray(from, from + this.#buffer.length - this.#filled);
        this.#buffer.set(taken, this.#filled);
        this.#filled += taken.length;
        from += taken.length;
        if (this.#filled === this.#buffer.length) await this.#write();
      }
    }
  }

  /** All of it is durable on return. */
  async finish(): Promise<void> {
    await this.#write();
    await this.#file.dataSync();
  }

  async #write(): Promise<void> {
    await this.#file.write([this.#buffer.subarray(0, this.#filled)], this.#writtenBytes);
    this.#writtenBytes += this.#filled;
    this.#filled = 0;
    if (this.#writtenBytes - this.#syncedBytes < SYNC_EVERY_BYTES) return;
    await this.#file.dataSync();
    if (this.#syncedBytes === 0) this.#buffer = new Uint8Array(LARGE_BUFFER_BYTES);
    this.#syncedBytes = this.#writtenBytes;
  }
}
