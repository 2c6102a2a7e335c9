import type { LogIndex, Term, UnixMillis } from "./units.ts";

/** One committed command, as every replica sees it. */
export interface AppliedEntry<Command> {
  readonly index: LogIndex;
  readonly term: Term;
  /** The leader's clock when it accepted the command; never less than that of the entry before. */
  readonly at: UnixMillis;
  readonly command: Command;
  /** The machine version to apply it with. All replicas switch at the same index (`raiseMachineVersion`). */
  readonly version: number;
}

/** Consecutive committed commands with the same term and time stamp. The fields are as in `AppliedEntry`. */
export interface AppliedRun<Command> {
  /** The index of the first command. The others follow without gaps. */
  readonly index: LogIndex;
  readonly term: Term;
  readonly at: UnixMillis;
  readonly version: number;
  /** At least one. */
  readonly commands: readonly Command[];
}

/**
 * The state machine that the store replicates. Every replica applies the same commands in the same order, and must
 * reach the same state.
 *
 * `apply` must be deterministic: its result and the new state depend only on the state and the entry. It must not
 * depend on clocks, randomness, files, the key order of objects built elsewhere, or process state. To refuse a command,
 * return a value. If `apply` throws, the node stops, because skipping an entry would make it diverge; see the option
 * `setAside` for another way. It also stops if `apply` returns a promise.
 */
export interface StateMachine<Command, Result> {
  /** Called once per entry, in order. After a restart, the last snapshot is restored and later entries are replayed. */
  apply(entry: AppliedEntry<Command>): Result;
  /**
   * Replaces `apply` for a machine that is faster with batches. Applies the commands in order and returns one result
   * each. Batch boundaries differ between replicas and restarts, so nothing may depend on them. Callers receive their
   * results after the whole batch.
   */
  applyRun?(run: AppliedRun<Command>): readonly Result[];
  /**
   * Announces the next commands, in order, so that the machine can prefetch. `apply` then receives the same objects.
   * This is only a hint: it skips some commands, and is never called if the machine has `applyRun`.
   */
  expect?(commands: readonly Command[]): void;
  /** Returns a point-in-time view, cheaply. `apply` continues while the view is encoded, and must not affect it. */
  snapshot(): SnapshotView;
  /** Replaces the state with a snapshot. Chunk boundaries may differ from those of `encode`. */
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void>;
  /**
   * Later commands are applied with this version. Called when the log switches the version, and before restoring a
   * snapshot of a version above 1.
   */
  onVersion?(version: number): void;
  /**
   * A digest of the current state: deterministic, cheap, and a few dozen bytes at most. Replicas compare it every
   * `digestEveryEntries` entries, and one that differs from the majority stops.
   */
  digest?(): Uint8Array | string;
  /** When this machine wants snapshots. A library that supplies a machine sets it, and the store's own options win. */
  readonly snapshotPolicy?: {
    /** The default of the option `snapshotAfterBytes`. */
    readonly afterBytes?: number;
    /** The default of the option `snapshotAfterShare`. */
    readonly afterShare?: number;
    /** `backup` takes a snapshot first. If that fails, it returns the latest one. */
    readonly beforeBackup?: boolean;
  };
}

/** The state of a machine at one moment. Later commands do not change it. */
export interface SnapshotView {
  /** The state as bytes, in pieces of any length. Called once; may be slow. */
  encode(): AsyncIterable<Uint8Array>;
  /**
   * Checks the bytes as they are read back from the disk, and rejects if `restore` could not read them. The store then
   * keeps the snapshot before and its log. Read all chunks, and do not build a second state from them.
   */
  verify?(chunks: AsyncIterable<Uint8Array>): Promise<void>;
}

/** Serialises commands. `decode(encode(c))` is `c`, for bytes written by earlier versions of the program too. */
export interface CommandCodec<Command> {
  /** Encodes a command for the log and the wire. */
  encode(command: Command): Uint8Array;
  /** Decodes a command. Must throw on invalid bytes, which stops the node. */
  decode(bytes: Uint8Array): Command;
  /**
   * Set it if the caller has already checked that `decode` reads each encoded command. Otherwise the store decodes each
   * command once before it may go into the log.
   */
  readonly checked?: boolean;
}
