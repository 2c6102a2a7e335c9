import { RaftError } from "../../errors.ts";

import type { SnapshotReceiver, SnapshotStore, StagedSnapshot } from "../../storage/snapshot-store.ts";
import type { SnapshotAck, SnapshotChunk } from "../../transport/snapshot-messages.ts";
import type { LogIndex, NodeId, Term } from "../../units.ts";
import { isNoSpace } from "../disk/failures.ts";
import type { SnapshotSpace } from "./snapshot-space.ts";

/** The limit on queued chunks: twice the sender's window. Further chunks are dropped, and the sender repeats them. */
const WAITING_MAX = 32;

export type InboxRoom = Pick<SnapshotSpace, "has" | "recheck" | "ranOut" | "succeeded">;

export interface SnapshotInboxHandler {
  send(to: NodeId, ack: SnapshotAck): void;
  /** A whole snapshot is staged. `settle` must be called once it is installed or refused. */
  received(from: NodeId, term: Term, staged: StagedSnapshot): void;
  warn(message: string): void;
  failed(error: unknown): void;
}

/**
 * Receives a leader's snapshot, one at a time; a new snapshot replaces an incomplete one. Received bytes are kept when
 * a stream breaks, so that a later stream of the same file can resume.
 */
export class SnapshotInbox {
  readonly #snapshots: SnapshotStore;

  readonly #room: InboxRoom;
  readonly #handler: SnapshotInboxHandler;
  #current:
    | { readonly from: NodeId; readonly chunk: SnapshotChunk; readonly receiver: SnapshotReceiver }
    | undefined;
  #staged:
    | { readonly from: NodeId; readonly chunk: SnapshotChunk; readonly snapshot: StagedSnapshot }
    | undefined;
  /** The tail of the serial work queue. */
  #work: Promise<void> = Promise.resolve();
  #waiting = 0;
  #discarding: Promise<void> | undefined;
  #appliedIndex = 0 as LogIndex;
  #stopped = false;

  constructor(
    snapshots: SnapshotStore,

    room: InboxRoom,
    handler: SnapshotInboxHandler,
  ) {
    this.#snapshots = snapshots;

    this.#room = room;
    this.#handler = handler;
  }

  /** The snapshot that waits to be installed or refused. */
  get staged(): StagedSnapshot | undefined {
    return this.#staged?.snapshot;
  }

  /** Resolves when the chunk was written, or skipped. */
  async take(from: NodeId, chunk: SnapshotChunk): Promise<void> {
    if (this.#waiting < WAITING_MAX) await this.#enqueue(() => this.#handleChunk(from, chunk));
  }

  /** Runs tasks one at a time. */
  #enqueue(run: () => Promise<void>): Promise<void> {
    this.#waiting += 1;
    this.#work = this.#work
      .then(run)
      .catch((error: unknown) => this.#handler.failed(error))
      .finally(() => {
        this.#waiting -= 1;
      });
    return this.#work;
  }

  /** This node has applied the log up to `index`: a partial snapshot that ends earlier is dropped. */
  reached(index: LogIndex): void {
    this.#appliedIndex = index;
    if (this.#waiting > 0 || this.#current === undefined) return;
    if (this.#current.chunk.snapshotIndex <= index) void this.#enqueue(() => this.#drop());
  }

  /** Stops accepting chunks. Resolves when no file is in use. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#work;
    await this.#discarding;
    await this.#drop().catch(() => undefined);
  }

  /** Reports that the staged snapshot was installed or refused. */
  settle(installed: boolean): void {
    const staged = this.#staged;
    if (staged === undefined) return;
    this.#staged = undefined;
    const received = staged.chunk.offset + staged.chunk.data.length;
    // A refused snapshot means that this node is ahead of it, so the leader need not send another.
    this.#acknowledge(staged.from, staged.chunk, received, "received");
    if (!installed)
      this.#discarding = staged.snapshot.discard().catch((error: unknown) => this.#handler.failed(error));
  }

  async #handleChunk(from: NodeId, chunk: SnapshotChunk): Promise<void> {
    if (this.#stopped || this.#staged !== undefined) return;
    if (this.#current !== undefined && chunk.term < this.#current.chunk.term) return;
    if (chunk.snapshotIndex <= this.#appliedIndex) {
      // The last acknowledgement was lost, or log replication has overtaken the snapshot.
      await this.#drop();
      this.#acknowledge(from, chunk, chunk.bytes, "received");
      return;
    }

    const receiver = await this.#receiverOf(from, chunk);
    if (receiver === undefined) {
      this.#acknowledge(from, chunk, 0, "failed");
      return;
    }
    if (chunk.offset === receiver.received && !(await this.#write(from, chunk, receiver))) return;
    this.#acknowledge(from, chunk, receiver.received, "receiving");
  }

  /** The receiver for this chunk's snapshot, or undefined if the disk lacks space. */
  async #receiverOf(from: NodeId, chunk: SnapshotChunk): Promise<SnapshotReceiver | undefined> {
    const current = this.#current;
    const continues = current !== undefined && current.from === from && sameFile(current.chunk, chunk);
    if (!continues) {
      await this.#drop();
      // The discarded file has the same name as the next one.
      await this.#discarding;
      await this.#room.recheck(chunk.bytes);
    }
    if (!this.#room.has(chunk.bytes - (continues ? current.receiver.received : 0), false)) {
      await this.#drop();
      return undefined;
    }
    const receiver = continues ? current.receiver : await this.#snapshots.receive();
    this.#current = { from, chunk, receiver };
    return receiver;
  }

  /** Writes a chunk. Returns whether more are expected. */
  async #write(from: NodeId, chunk: SnapshotChunk, receiver: SnapshotReceiver): Promise<boolean> {
    try {
      await receiver.write(chunk.data);
      if (!chunk.last) return true;
      const snapshot = await receiver.finish();
      this.#room.succeeded();
      this.#current = undefined;
      this.#staged = { from, chunk, snapshot };
    } catch (error) {
      const isDamaged = error instanceof RaftError && error.code === "RAFT_STORAGE_CORRUPT";
      if (!isDamaged && !isNoSpace(error)) throw error;
      await this.#drop();
      // The received data is corrupt; our disk is fine.
      if (isDamaged) this.#handler.warn(`the snapshot from ${from} is damaged: ${error.message}`);
      else this.#room.ranOut();
      this.#acknowledge(from, chunk, 0, "failed");
      return false;
    }
    if (!this.#stopped) this.#handler.received(from, chunk.term, this.#staged.snapshot);
    return false;
  }

  async #drop(): Promise<void> {
    const current = this.#current;
    this.#current = undefined;
    await current?.receiver.abort();
  }

  #acknowledge(
    to: NodeId,
    { term, stream }: SnapshotChunk,
    received: number,
    state: SnapshotAck["state"],
  ): void {
    this.#handler.send(to, { type: "SnapshotAck", term, stream, received, state });
  }
}

/** For one sender these fields identify a file. The final checksum would detect a mix-up. */
function sameFile(one: SnapshotChunk, other: SnapshotChunk): boolean {
  return (
    one.snapshotIndex === other.snapshotIndex &&
    one.snapshotTerm === other.snapshotTerm &&
    one.bytes === other.bytes
  );
}
