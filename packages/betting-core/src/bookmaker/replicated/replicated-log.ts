// The port through which a book reaches a consensus log. raft-store fits it as it is, so neither library imports the other.

/** The options of `RaftStore.open` that the book supplies. Spread them next to your own. */
export interface BookMachineOptions {
  readonly machine: {
    apply(entry: { readonly at: number; readonly command: unknown }): unknown;
    snapshot(): {
      encode(): AsyncIterable<Uint8Array>;
      verify(chunks: AsyncIterable<Uint8Array>): Promise<void>;
    };
    restore(chunks: AsyncIterable<Uint8Array>): Promise<void>;
    digest(): string;
  };
  readonly codec: { encode(command: unknown): Uint8Array; decode(bytes: Uint8Array): unknown };
  readonly machineVersions: { readonly min: number; readonly max: number; readonly initial: number };
  readonly wallClock: () => number;
}

/** The methods of a `RaftStore` that the book calls. Their errors have its `code` and `retry`. */
export interface ReplicatedLog {
  /** Calls `applied` before the machine gets the next entry. */
  submitWith(
    command: unknown,
    submitter: { applied(where: unknown, result: unknown): void; failed(error: Error): void },
  ): void;
  readBarrier(): Promise<unknown>;
  raiseMachineVersion(version: number): Promise<unknown>;
  takeSnapshot(): Promise<unknown>;
  status(): { readonly machineVersion: number };
  now(): number;
  once(type: "ready" | "fatal", handler: (event: unknown) => void): unknown;
  close(options: { readonly transfer: boolean }): Promise<void>;
}
