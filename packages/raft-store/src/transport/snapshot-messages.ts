import type { LogIndex, Term } from "../units.ts";

/** A piece of a leader's snapshot on its way to a follower that lags behind the start of the log (§7). */
export interface SnapshotChunk {
  readonly type: "SnapshotChunk";
  /** The sender leads in this term. */
  readonly term: Term;
  /** Identifies the sender's attempt. Each attempt begins with an empty chunk, which asks where to resume. */
  readonly stream: number;
  /** Index, term, sender and length together identify one immutable file. */
  readonly snapshotIndex: LogIndex;
  readonly snapshotTerm: Term;
  /** Length of the snapshot. */
  readonly bytes: number;
  readonly offset: number;
  readonly last: boolean;
  readonly data: Uint8Array;
}

/** Answers each chunk, and tells the sender where to continue. */
export interface SnapshotAck {
  readonly type: "SnapshotAck";
  readonly term: Term;
  readonly stream: number;
  /** Bytes received so far of this snapshot, in earlier streams too. */
  readonly received: number;
  /** `received`: whole, verified and handed to the core. `failed`: the stream is given up; another may follow. */
  readonly state: "receiving" | "received" | "failed";
}
