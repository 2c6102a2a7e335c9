import type { CommitRecord } from "../../core/fork.ts";
import type { CommitFile } from "../../storage/commit-file.ts";
import { isNoSpace } from "./failures.ts";

/** After a crash of the process, the node has forgotten the commits of at most this long. */
const WRITE_EVERY_MS = 100;
/** The same after a power cut. */
const SYNC_EVERY_MS = 5_000;

/** Keeps the commit file up to date in the background. No command waits for it. */
export class CommitRecorder {
  readonly #file: CommitFile;
  readonly #current: () => CommitRecord | undefined;
  readonly #failed: (error: unknown) => void;
  #written: CommitRecord | undefined;
  #synced: CommitRecord | undefined;
  #nextWriteMs = Number.NEGATIVE_INFINITY;
  #nextSyncMs = Number.NEGATIVE_INFINITY;
  #writing: Promise<void> | undefined;

  constructor(file: CommitFile, current: () => CommitRecord | undefined, failed: (error: unknown) => void) {
    this.#file = file;
    this.#current = current;
    this.#failed = failed;
  }

  tick(nowMs: number): void {
    if (nowMs < this.#nextWriteMs || this.#writing !== undefined) return;
    this.#nextWriteMs = nowMs + WRITE_EVERY_MS;
    const record = this.#current();
    if (record === undefined) return;
    const sync = nowMs >= this.#nextSyncMs || record.fork !== this.#synced?.fork;
    if (isSame(record, sync ? this.#synced : this.#written)) return;
    if (sync) this.#nextSyncMs = nowMs + SYNC_EVERY_MS;
    this.#writing = this.#write(record, sync).finally(() => (this.#writing = undefined));
  }

  /** @param isSound false if the node has failed, so that its core cannot be trusted */
  async close(isSound: boolean): Promise<void> {
    await this.#writing;
    const record = isSound ? this.#current() : undefined;
    if (record !== undefined && !isSame(record, this.#synced)) await this.#write(record, true);
    await this.#file.close();
  }

  async #write(record: CommitRecord, sync: boolean): Promise<void> {
    try {
      await this.#file.write(record, sync);
      this.#written = record;
      if (sync) this.#synced = record;
    } catch (error) {
      await this.#file.close().catch(() => undefined);
      // The older record stays valid, so the node can outlast a lack of space or of descriptors.
      const { code } = error as NodeJS.ErrnoException;
      if (!isNoSpace(error) && code !== "EMFILE" && code !== "ENFILE") this.#failed(error);
    }
  }
}

function isSame(record: CommitRecord, other: CommitRecord | undefined): boolean {
  return record.index === (other?.index ?? 0) && record.fork === other?.fork;
}
