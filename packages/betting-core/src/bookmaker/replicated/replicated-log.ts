// The port through which a book reaches a consensus log. raft-store fits it as it is, so neither library imports the other.

/** The options of `RaftStore.open` that the book supplies. Spread them next to your own. */
export interface BookMachineOptions {
  readonly machine: {
    /** Applies a committed entry to the book. */
    apply(entry: { readonly at: number; readonly command: unknown }): unknown;
    /** Freezes the book, which may then go on changing. */
    snapshot(): {
      /** Yields the frozen book in chunks. */
      encode(): AsyncIterable<Uint8Array>;
      /** Rejects unless these chunks can be restored. */
      verify(chunks: AsyncIterable<Uint8Array>): Promise<void>;
    };
    /** Replaces the book with a snapshot. */
    restore(chunks: AsyncIterable<Uint8Array>): Promise<void>;
    /** Equal books have equal digests. */
    digest(): string;
    /** When the book wants snapshots, unless the store's own options say otherwise. */
    readonly snapshotPolicy?: {
      readonly afterBytes: number;
      readonly afterShare: number;
      readonly beforeBackup: boolean;
    };
  };
  readonly codec: {
    /** Turns a command into the bytes of a log entry. */
    encode(command: unknown): Uint8Array;
    /** The reverse of `encode`. */
    decode(bytes: Uint8Array): unknown;
  };
  readonly machineVersions: { readonly min: number; readonly max: number; readonly initial: number };
  /** Milliseconds since 1970, for the entries that this node orders. */
  readonly wallClock: () => number;
  /** Holds the entries' times this close to the members' median clock. The option `clock` leaves it out. */
  readonly clockSkewMsMax?: number;
}

/** The methods of a `RaftStore` that the book calls. Their errors have its `code` and `retry`. */
export interface ReplicatedLog {
  /** Calls `applied` before the machine gets the next entry. */
  submitWith(
    command: unknown,
    submitter: { applied(where: unknown, result: unknown): void; failed(error: Error): void },
  ): void;
  /** Resolves once this node has applied all that was committed before the call. */
  readBarrier(): Promise<unknown>;
  /** Rejects unless every member supports this version. */
  raiseMachineVersion(version: number): Promise<unknown>;
  /** Stores a snapshot, so that the log can be compacted. */
  takeSnapshot(): Promise<unknown>;
  /** Has the version that the members have agreed on. */
  status(): { readonly machineVersion: number };
  /** The log's time, in milliseconds since 1970. */
  now(): number;
  /** Calls the handler when the node is ready, or has failed for good. */
  once(type: "ready" | "fatal", handler: (event: unknown) => void): unknown;
  /** Stops this node. With `transfer`, a leader hands over first. */
  close(options: { readonly transfer: boolean }): Promise<void>;
}
