import type { File, FileSystem } from "./file-system.ts";

const ZERO_CHUNK_BYTES = 1 << 20;

/**
 * Preallocates zero-filled files. Syncing an overwrite is about twice as fast as syncing a write that extends a file.
 */
export class SpareFile {
  readonly #fileSystem: FileSystem;
  readonly #path: string;
  readonly #bytes: number;
  #making: Promise<File> | undefined;

  constructor(fileSystem: FileSystem, path: string, bytes: number) {
    this.#fileSystem = fileSystem;
    this.#path = path;
    this.#bytes = bytes;
  }

  get path(): string {
    return this.#path;
  }

  /** Starts creating the file, unless that has started already. Errors are ignored here, because `take` retries. */
  prepare(): void {
    if (this.#making !== undefined) return;
    this.#making = this.#make();
    this.#making.catch(() => undefined);
  }

  /** Returns the durable, zero-filled file, opened for synchronous writes. The next `prepare` creates another. */
  async take(): Promise<File> {
    this.prepare();
    // The disk may have been full only briefly. Retrying is safe, because the file is created from scratch.
    const file = await (this.#making as Promise<File>).catch(() => this.#make());
    this.#making = undefined;
    return file;
  }

  /** Closes a file that was made and not taken. */
  async close(): Promise<void> {
    const made = await this.#making?.catch(() => undefined);
    await made?.close();
  }

  async #make(): Promise<File> {
    const file = await this.#fileSystem.open(this.#path, "create-synced");
    const zeros = new Uint8Array(Math.min(ZERO_CHUNK_BYTES, this.#bytes));
    try {
      for (let at = 0; at < this.#bytes; at += zeros.length) {
        // Synced chunk by chunk: one big sync would delay the log's own syncs for tens of milliseconds.
        await file.write([zeros.subarray(0, Math.min(zeros.length, this.#bytes - at))], at);
      }
    } catch (error) {
      await file.close();
      throw error;
    }
    return file;
  }
}
