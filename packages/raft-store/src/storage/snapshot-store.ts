import type { SnapshotMeta } from "../core/entry.ts";

/**
 * Stores the machine's latest snapshot atomically (§7).
 *
 * For the caller: only one `publish` may run at a time. As with the log, a rejection is fatal. The exceptions are
 * `RAFT_STORAGE_CORRUPT` for received bytes, and a full disk during `stage`.
 *
 * For the implementer: publish atomically (temporary file → sync → rename → sync the directory). Remove the previous
 * snapshot afterwards, in the background. Never hold a whole snapshot in memory.
 */
export interface SnapshotStore {
  /**
   * The latest published snapshot, if any. Remains of unfinished ones are removed.
   *
   * @throws RaftError `RAFT_STORAGE_CORRUPT` if its header is unreadable.
   */
  open(): Promise<SnapshotMeta | undefined>;
  /**
   * The data of the latest snapshot, each chunk verified before it is given out.
   *
   * @throws RaftError `RAFT_STORAGE_CORRUPT`
   */
  read(): AsyncIterable<Uint8Array>;
  /**
   * Writes a snapshot to a temporary file; durable on return, but not yet the latest: `publish` makes it so. A failed
   * attempt leaves nothing behind, and may be repeated.
   */
  stage(meta: SnapshotMeta, chunks: AsyncIterable<Uint8Array>): Promise<StagedSnapshot>;
  /** Starts receiving a peer's snapshot, discarding any earlier partial one. */
  receive(): Promise<SnapshotReceiver>;
  /**
   * The latest snapshot as bytes, for sending to a peer. It stays readable when a later one is published.
   *
   * @param options.uncached whether the bytes must come from the disk itself, as for a check
   */
  openSource(options?: { readonly uncached?: boolean }): Promise<SnapshotSource | undefined>;
  /** Resolves when the background removal of old snapshots has finished. */
  settled(): Promise<void>;
}

export interface StagedSnapshot {
  readonly meta: SnapshotMeta;
  /** Its data, as `SnapshotStore.read` would give them. A store without it publishes snapshots unchecked. */
  read?(): AsyncIterable<Uint8Array>;
  /**
   * Makes it the latest. Resolves to false, and discards it, if a later one is there already. Durable on return.
   */
  publish(): Promise<boolean>;
  discard(): Promise<void>;
}

export interface SnapshotReceiver {
  /** Bytes received so far: where the sender should continue. */
  readonly received: number;
  /** @throws RaftError `RAFT_STORAGE_CORRUPT` if the bytes are damaged; the receiver can only be aborted then */
  write(bytes: Uint8Array): Promise<void>;
  /** @throws RaftError `RAFT_STORAGE_CORRUPT` unless exactly one whole snapshot was received */
  finish(): Promise<StagedSnapshot>;
  abort(): Promise<void>;
}

export interface SnapshotSource {
  readonly meta: SnapshotMeta;
  /** Length in bytes of what `read` gives. */
  readonly bytes: number;
  read(offset: number, length: number): Promise<Uint8Array>;
  close(): Promise<void>;
}
