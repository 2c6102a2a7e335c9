import type { Runtime, Timer } from "../../runtime.ts";
import type { FileSystem } from "../../storage/file-system.ts";

/** A leader at full speed writes tens of MB in this time, which is less than any useful reserve. */
const CHECK_INTERVAL_MS = 1000;

export interface SpaceWatchHandler {
  /** Called after each check that finds little space, and once when there is enough again. */
  space(low: boolean, freeBytes: number): void;
  failed(error: unknown): void;
}

/** Periodically checks that the disk still has the reserve that elections, reads and snapshots need. */
export class SpaceWatch {
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  readonly #reserveBytes: number;
  readonly #runtime: Runtime;
  readonly #handler: SpaceWatchHandler;
  #low = false;
  #free = Number.POSITIVE_INFINITY;
  #timer: Timer | undefined;
  #stopped = false;

  /** @param reserveBytes 0 disables the checks */
  constructor(
    fileSystem: FileSystem,
    directory: string,
    reserveBytes: number,
    runtime: Runtime,
    handler: SpaceWatchHandler,
  ) {
    this.#fileSystem = fileSystem;
    this.#directory = directory;
    this.#reserveBytes = reserveBytes;
    this.#runtime = runtime;
    this.#handler = handler;
  }

  /**
   * The space available for a snapshot at the last check. A snapshot frees log space, so it may use half of the
   * reserve. The other half is for log writes meanwhile.
   */
  get snapshotBytesMax(): number {
    return this.#free - this.#reserveBytes / 2;
  }

  /** Measures the space available for a snapshot now, even without a reserve. It is undefined if that fails. */
  async measureSnapshotBytesMax(): Promise<number | undefined> {
    try {
      return (await this.#fileSystem.freeBytes(this.#directory)) - this.#reserveBytes / 2;
    } catch {
      // A node without a reserve must keep running on a file system that cannot report its free space.
      return undefined;
    }
  }

  /** Resolves after the first check. */
  async start(): Promise<void> {
    if (this.#reserveBytes > 0) await this.#watch();
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  async #watch(): Promise<void> {
    await this.check();
    if (this.#stopped) return;
    this.#timer = this.#runtime.scheduler.after(CHECK_INTERVAL_MS, () => void this.#watch());
  }

  /** Checks the free space now. */
  async check(): Promise<void> {
    if (this.#reserveBytes === 0 || this.#stopped) return;
    try {
      const free = await this.#fileSystem.freeBytes(this.#directory);
      if (this.#stopped) return;
      this.#free = free;
      const wasLow = this.#low;
      this.#low = free < this.#reserveBytes;
      if (this.#low || wasLow) this.#handler.space(this.#low, free);
    } catch (error) {
      if (!this.#stopped) this.#handler.failed(error);
    }
  }
}
