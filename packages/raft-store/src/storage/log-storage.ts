import type { EntryList, HardState, LogPart, LogPosition } from "../core/entry.ts";
import type { LogIndex } from "../units.ts";
import type { StorageDamage } from "./storage-damage.ts";

/** One change of the durable log and its hard state, made in the order of the fields. */
export interface LogWrite {
  readonly hardState?: HardState | undefined;
  /** Delete every entry; the log continues after this position (an installed snapshot's end, §7). */
  readonly reset?: LogPosition | undefined;
  /** Delete every entry from this index on. */
  readonly truncateFrom?: LogIndex | undefined;
  /** Contiguous with the log that remains. */
  readonly entries: EntryList;
}

/** What an opened log holds. */
export interface RecoveredLog {
  readonly hardState: HardState;
  /** The position before the first entry; {0, 0} if nothing was ever compacted. */
  readonly base: LogPosition;
  /** Owned by the caller. */
  readonly entries: EntryList;
  /** Damage that was passed over, because the snapshot covers it. */
  readonly covered?: StorageDamage;
}

/** The last damaged place of an open log. */
export interface LogDamage {
  readonly damage: StorageDamage;
  /** `compact` deletes the place when it is given this index. It is undefined until `restate(true)` has set the place apart. */
  readonly through: LogIndex | undefined;
}

/**
 * The durable log of one node (Figure 2, "persistent state on all servers").
 *
 * For the caller: one `append` at a time, awaited before the next. When it resolves, everything in it is durable, and
 * so was everything before it. When it rejects, the state on disk is unknown and only `close` may follow: after a
 * failed fsync, a retry can report false success. After a crash during an `append`, `open` finds any prefix of its
 * changes, each whole.
 *
 * For the implementer: keep the changes in order; sync before `append` returns; refuse to open rather than skip
 * unreadable data. `compact` may overlap an `append`.
 */
export interface LogStorage {
  /**
   * Reads everything and readies the log for appending.
   *
   * @throws RaftError `RAFT_STORAGE_CORRUPT` if what was durable cannot be read back as written
   */
  open(): Promise<RecoveredLog>;
  append(writes: readonly LogWrite[]): Promise<void>;
  /**
   * The log is idle, so the mark that confirms the last append may be written. The write is not awaited or synced. If
   * it fails, the next append rejects.
   */
  settle(): void;
  /**
   * Reads entries after `after`, up to `bytesMax`. They must be durable and safe from truncation. Returns undefined if
   * the first has been deleted. May overlap `append` and `compact`.
   */
  read(after: LogIndex, bytesMax: number): Promise<LogPart | undefined>;
  /**
   * Writes the hard state and the log's end again. Once a snapshot reaches that end, `open` needs nothing from before.
   * Like `append`, it must not overlap one.
   *
   * @param apart whether `compact` must be able to delete all that was written before
   */
  restate?(apart: boolean): Promise<void>;
  /** Reads what is on the disk again. May overlap everything. */
  check?(pause: (bytes: number) => Promise<void>): Promise<LogDamage | undefined>;
  /** Allows deleting the entries up to `through`, which a snapshot covers. Some may be kept. */
  compact(through: LogIndex): Promise<void>;
  close(): Promise<void>;
}
