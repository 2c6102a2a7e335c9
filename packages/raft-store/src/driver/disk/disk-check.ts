// Damage on the disk shows only at the next start, and a power failure starts all nodes at once. So a running node reads
// its files again. It has the whole state in memory, and can replace them without help.
import { RaftError } from "../../errors.ts";
import type { Runtime, Timer } from "../../runtime.ts";
import { StorageDamage } from "../../storage/storage-damage.ts";
import { checkSnapshot } from "../snapshots/check-snapshot.ts";
import type { Compaction } from "../snapshots/compaction.ts";
import type { DataDirectory } from "./recover.ts";
import type { StorageQueue } from "./storage-queue.ts";

/** 16 MB/s while it reads, and 1 MB/s on average. */
const READ_BYTES_PER_MS = 16_000;
const AVERAGE_BYTES_PER_MS = 1_000;

export interface DiskCheckHost {
  readonly data: Pick<DataDirectory, "log" | "snapshots">;
  readonly scheduler: Runtime["scheduler"];
  readonly storage: Pick<StorageQueue, "task">;
  readonly compaction: Pick<Compaction, "replace">;
  readonly warn: (message: string) => void;
}

export class DiskCheck {
  readonly #host: DiskCheckHost;
  #timer: Timer | undefined;
  #stopped = false;
  #bytes = 0;

  constructor(host: DiskCheckHost) {
    this.#host = host;
  }

  start(everyMs: number): void {
    const pauseMs = Math.max(everyMs, this.#bytes / AVERAGE_BYTES_PER_MS);
    if (!this.#stopped)
      this.#timer = this.#host.scheduler.after(
        pauseMs,
        () => void this.#round().then(() => this.start(everyMs)),
      );
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  async #round(): Promise<void> {
    const { data, storage, compaction, warn } = this.#host;
    this.#bytes = 0;
    const inSnapshot = await this.#damage(async () => {
      const source = await data.snapshots.openSource();
      if (source !== undefined) await checkSnapshot(source, this.#pause);
    });
    const inLog = await this.#damage(async () => data.log.check?.(this.#pause));
    if (this.#stopped || (inSnapshot ?? inLog) === undefined) return;
    try {
      if (inLog !== undefined)
        await new Promise<void>((resolve) =>
          storage.task(async () => resolve(await data.log.restate?.(true))),
        );
      const index = await compaction.replace();
      // If the damaged segment has later entries too, the next round deletes it.
      if (inLog !== undefined) await data.log.compact(index);
      warn(`${inSnapshot ?? inLog}. A new snapshot has replaced it: check this disk`);
    } catch (error) {
      if (!this.#stopped)
        warn(
          `${inSnapshot ?? inLog}. It cannot be replaced now, so do not restart this node: ${(error as Error).message}`,
        );
    }
  }

  /** What is wrong with the files that `check` reads, if anything. */
  async #damage(check: () => Promise<void>): Promise<string | undefined> {
    try {
      await check();
      return undefined;
    } catch (error) {
      return error instanceof StorageDamage
        ? `${error.file}, offset ${error.offset}: ${error.what}`
        : (error as Error).message;
    }
  }

  readonly #pause = async (bytes: number): Promise<void> => {
    if (this.#stopped) throw new RaftError("RAFT_SHUTDOWN", "the node stopped");
    this.#bytes += bytes;
    await new Promise<void>((resolve) => void this.#host.scheduler.after(bytes / READ_BYTES_PER_MS, resolve));
  };
}
