// Damage on the disk shows only at the next start, and a power failure starts all nodes at once. So a running node reads
// its files again. It has the whole state in memory, and can replace them without help.
import { RaftError } from "../../errors.ts";
import type { RaftNodeOptions } from "../../raft-node-options.ts";
import type { Timer } from "../../runtime.ts";
import { missingIdentity, readIdentity } from "../../storage/identity.ts";
import type { LogDamage } from "../../storage/log-storage.ts";
import { StorageDamage } from "../../storage/storage-damage.ts";
import { logIndex, type LogIndex } from "../../units.ts";
import { checkSnapshot } from "../snapshots/check-snapshot.ts";
import type { Compaction } from "../snapshots/compaction.ts";
import { isDamage } from "./failures.ts";
import type { StorageQueue } from "./storage-queue.ts";

/** 16 MB/s while it reads, and 1 MB/s on average. */
const READ_BYTES_PER_MS = 16_000;
const AVERAGE_BYTES_PER_MS = 1_000;

/** The other parts of the node. */
export interface DiskCheckHost {
  readonly storage: Pick<StorageQueue, "task">;
  readonly compaction: Pick<Compaction, "replace">;
  /** Waits a while for this entry to be applied. Resolves with the applied index, which may be lower. */
  readonly applied: (index: LogIndex) => Promise<LogIndex>;
  readonly rewriteIdentity: () => Promise<void>;
  readonly warn: (message: string) => void;
}

export class DiskCheck {
  readonly #options: RaftNodeOptions;
  readonly #host: DiskCheckHost;
  #timer: Timer | undefined;
  #stopped = false;
  #bytes = 0;
  /** The last entry of the snapshot on the disk. It is undefined while that snapshot is not known to be sound. */
  #covered: LogIndex | undefined;

  constructor(options: RaftNodeOptions, host: DiskCheckHost) {
    this.#options = options;
    this.#host = host;
  }

  start(everyMs: number): void {
    const pauseMs = Math.max(everyMs, this.#bytes / AVERAGE_BYTES_PER_MS);
    if (!this.#stopped)
      this.#timer = this.#options.runtime.scheduler.after(
        pauseMs,
        () => void this.#round().then(() => this.start(everyMs)),
      );
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  async #round(): Promise<void> {
    this.#bytes = 0;
    // A start can pass over damage in the log only if term and vote were written after it.
    this.#host.storage.task(async () => this.#options.data.log.restate?.(false));
    for (const check of [this.#checkIdentity, this.#checkSnapshot, this.#checkLog])
      await check().catch((error: Error) => this.#warn(`the disk cannot be checked: ${error.message}`));
  }

  readonly #checkIdentity = async (): Promise<void> => {
    const { fileSystem, directory } = this.#options;
    const finding = await findingOf(async () => {
      if ((await readIdentity(fileSystem, directory)) === undefined) throw missingIdentity(directory);
    });
    if (finding !== undefined)
      await this.#repair(finding, "It was written again", this.#host.rewriteIdentity);
  };

  readonly #checkSnapshot = async (): Promise<void> => {
    this.#covered = undefined;
    const finding = await findingOf(async () => {
      const source = await this.#options.data.snapshots.openSource({ uncached: true });
      if (source !== undefined) await checkSnapshot(source, this.#pause);
      this.#covered = source?.meta.index ?? logIndex(0);
    });
    if (finding === undefined) return;
    await this.#repair(finding, REPLACED, async () => {
      this.#covered = await this.#host.compaction.replace();
    });
  };

  readonly #checkLog = async (): Promise<void> => {
    const found = await this.#options.data.log.check?.(this.#pause);
    if (found !== undefined)
      await this.#repair(found.damage.finding, REPLACED, () => this.#dropFromLog(found));
  };

  /** Deletes the log up to the end of the damaged segment, once a sound snapshot covers that. */
  async #dropFromLog(found: LogDamage): Promise<void> {
    const through = found.through ?? (await this.#leaveOpenSegment());
    const applied = await this.#host.applied(through);
    this.#requireRunning();
    if (this.#covered === undefined || this.#covered < Math.min(through, applied))
      this.#covered = await this.#host.compaction.replace();
    if (this.#covered < through) throw new Error(`the entries up to ${through} are not applied yet`);
    this.#requireRunning();
    await this.#options.data.log.compact(through);
  }

  /** Continues the log in a new segment. Resolves with `LogDamage.through` of the old one. */
  async #leaveOpenSegment(): Promise<LogIndex> {
    const { data, fileSystem, directory, tuning } = this.#options;
    // A failed write of the log would stop the node, which could not start from its damaged files.
    if ((await fileSystem.freeBytes(directory)) < 2 * tuning.segmentBytes)
      throw new Error("the disk has no room for a new segment");
    this.#requireRunning();
    await new Promise((resolve) =>
      this.#host.storage.task(async () => resolve(await data.log.restate?.(true))),
    );
    return (await data.log.check?.(this.#pause))?.through ?? logIndex(0);
  }

  async #repair(finding: string, outcome: string, repair: () => Promise<void>): Promise<void> {
    try {
      this.#requireRunning();
      await repair();
      this.#warn(`${finding}. ${outcome}: check this disk`);
    } catch (error) {
      this.#warn(
        `${finding}. It cannot be replaced now, so do not restart this node: ${(error as Error).message}`,
      );
    }
  }

  #warn(message: string): void {
    if (!this.#stopped) this.#host.warn(message);
  }

  #requireRunning(): void {
    if (this.#stopped) throw new RaftError("RAFT_SHUTDOWN", "the node stopped");
  }

  readonly #pause = async (bytes: number): Promise<void> => {
    this.#requireRunning();
    this.#bytes += bytes;
    const { scheduler } = this.#options.runtime;
    await new Promise<void>((resolve) => void scheduler.after(bytes / READ_BYTES_PER_MS, resolve));
  };
}

const REPLACED = "A new snapshot has replaced it";

/** What is wrong with the files that `check` reads, if anything. */
async function findingOf(check: () => Promise<void>): Promise<string | undefined> {
  try {
    await check();
    return undefined;
  } catch (error) {
    if (!isDamage(error)) throw error;
    return error instanceof StorageDamage ? error.finding : error.message;
  }
}
