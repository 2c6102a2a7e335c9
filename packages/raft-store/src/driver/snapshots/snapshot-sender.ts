import type { Runtime, Timer } from "../../runtime.ts";
import type { SnapshotSource, SnapshotStore } from "../../storage/snapshot-store.ts";
import type { SnapshotAck, SnapshotChunk } from "../../transport/snapshot-messages.ts";
import type { LogIndex, NodeId, Term } from "../../units.ts";
import { isDamage } from "../disk/failures.ts";
import type { Pacer } from "./pacer.ts";
import { StreamWindow } from "./stream-window.ts";

const CHUNK_BYTES = 256 << 10;
/** Chunks count as lost after this long without an acknowledgement. */
const ACK_TIMEOUT_MS = 1000;
/** The transfer fails after this many consecutive time-outs. */
const TIMEOUTS_MAX = 10;
/** The delay before the next attempt when a follower refuses a snapshot. */
const REFUSED_MS = 1000;

export interface SnapshotSenderHandler {
  send(to: NodeId, chunk: SnapshotChunk): void;
  /** The snapshot is unreadable, arrived damaged, or found no room. `ended` follows in a while. */
  refused(to: NodeId): void;
  /** Called once. */
  ended(to: NodeId, index: LogIndex, ok: boolean): void;
  failed(error: unknown): void;
}

export interface SnapshotSenderContext {
  readonly runtime: Runtime;
  readonly pacer: Pacer;
  /** Returns a stream id higher than all earlier ones. */
  nextStream(): number;
}

/**
 * Streams the latest snapshot to one follower, several chunks at a time. A later snapshot does not disturb it: the file
 * stays readable while it is open.
 *
 * Each attempt begins with an empty chunk, which asks how many bytes the follower already has. Chunks then go in order,
 * and each acknowledgement carries the follower's offset. A time-out, or an offset that is not the end of a chunk,
 * starts a new attempt.
 */
export class SnapshotSender {
  readonly #to: NodeId;
  readonly #term: Term;
  readonly #context: SnapshotSenderContext;
  readonly #handler: SnapshotSenderHandler;
  readonly #window = new StreamWindow();
  readonly #firstStream: number;
  #stream: number;
  #source: SnapshotSource | undefined;
  /** The offset of the next chunk; undefined until the follower has reported its offset. */
  #next: number | undefined;
  #inFlight: { readonly end: number; readonly sentMs: number }[] = [];
  #timeouts = 0;
  #ackTimer: Timer | undefined;
  #pauseTimer: Timer | undefined;
  /** A chunk is being read, or waits for the rate limiter. */
  #busy = false;
  /** The number of pending file reads. */
  #reads = 0;
  /** The follower has refused the snapshot, so sending has stopped. */
  #isRefused = false;
  #ended = false;

  constructor(to: NodeId, term: Term, context: SnapshotSenderContext, handler: SnapshotSenderHandler) {
    this.#to = to;
    this.#term = term;
    this.#context = context;
    this.#handler = handler;
    this.#firstStream = context.nextStream();
    this.#stream = this.#firstStream;
  }

  /** The log after this index is needed until the stream has ended. */
  get index(): LogIndex | undefined {
    return this.#source?.meta.index;
  }

  /** Length of the snapshot. */
  get bytes(): number {
    return this.#source?.bytes ?? 0;
  }

  async start(snapshots: SnapshotStore): Promise<void> {
    await this.#guarded(async () => {
      this.#source = await snapshots.openSource();
      if (this.#ended) await this.#source?.close();
      else if (this.#source === undefined) this.#end(false);
      else this.#probe();
    });
  }

  take({ term, stream, state, received }: SnapshotAck): void {
    if (this.#ended || this.#isRefused || term !== this.#term || stream < this.#firstStream) return;
    this.#timeouts = 0;
    this.#resetAckTimer();
    if (state === "received") this.#end(true);
    else if (state === "failed") this.#refused();
    // Answers to an earlier attempt are ignored.
    else if (stream === this.#stream) this.#resume(received);
  }

  /** Ends the stream. Only the handler is notified. */
  cancel(): void {
    this.#end(false);
  }

  #resume(received: number): void {
    if (this.#next === undefined) {
      this.#next = received;
    } else {
      const answered = this.#inFlight.findIndex(({ end }) => end === received);
      const chunk = this.#inFlight[answered];
      if (chunk === undefined) return this.#restart();
      this.#inFlight.splice(0, answered + 1);
      this.#window.answered(this.#nowMs() - chunk.sentMs);
    }
    void this.#guarded(() => this.#sendMore());
  }

  #restart(): void {
    this.#window.lost();
    this.#stream = this.#context.nextStream();
    this.#probe();
  }

  #probe(): void {
    this.#next = undefined;
    this.#inFlight = [];
    this.#resetAckTimer();
    this.#send(0, new Uint8Array(0));
  }

  async #sendMore(): Promise<void> {
    // Several answers may come in one turn, and only the last may free the window.
    if (this.#busy || this.#sendableOffset() === undefined) return;
    this.#busy = true;
    for (let from = this.#sendableOffset(); from !== undefined; from = this.#sendableOffset()) {
      await this.#pause(this.#context.pacer.reserve(this.#nowMs(), CHUNK_BYTES));
      const data = await this.#read(this.#source as SnapshotSource, from, CHUNK_BYTES);
      // Another attempt may have begun meanwhile.
      if (from !== this.#sendableOffset()) continue;
      this.#next = from + data.length;
      this.#inFlight.push({ end: this.#next, sentMs: this.#nowMs() });
      this.#send(from, data);
    }
    this.#busy = false;
  }

  /** The offset of the next chunk, or undefined if none may be sent now. */
  #sendableOffset(): number | undefined {
    const isFull = this.#inFlight.length >= this.#window.chunks;
    const isWhole = this.#next === undefined || this.#next >= this.bytes;
    return this.#ended || isFull || isWhole ? undefined : this.#next;
  }

  #send(offset: number, data: Uint8Array): void {
    const { meta, bytes } = this.#source as SnapshotSource;
    this.#handler.send(this.#to, {
      type: "SnapshotChunk",
      term: this.#term,
      stream: this.#stream,
      snapshotIndex: meta.index,
      snapshotTerm: meta.term,
      bytes,
      offset,
      last: offset + data.length >= bytes,
      data,
    });
  }

  async #read(source: SnapshotSource, from: number, bytes: number): Promise<Uint8Array> {
    this.#reads += 1;
    try {
      return await source.read(from, bytes);
    } finally {
      this.#reads -= 1;
      // Close only after the last read. A pending read would fail, or use a descriptor that another file has reused.
      if (this.#ended && this.#reads === 0) await source.close();
    }
  }

  #resetAckTimer(): void {
    this.#ackTimer?.cancel();
    this.#ackTimer = this.#context.runtime.scheduler.after(ACK_TIMEOUT_MS, () => {
      this.#timeouts += 1;
      if (this.#timeouts > TIMEOUTS_MAX) this.#end(false);
      else this.#restart();
    });
  }

  #refused(): void {
    this.#isRefused = true;
    this.#next = undefined;
    this.#ackTimer?.cancel();
    this.#ackTimer = this.#context.runtime.scheduler.after(REFUSED_MS, () => this.#end(false));
    this.#handler.refused(this.#to);
  }

  async #pause(milliseconds: number): Promise<void> {
    if (milliseconds < 1 || this.#ended) return;
    await new Promise<void>((resolve) => {
      this.#pauseTimer = this.#context.runtime.scheduler.after(milliseconds, resolve);
    });
  }

  async #guarded(run: () => Promise<void>): Promise<void> {
    try {
      await run();
    } catch (error) {
      if (this.#ended) return;
      // The node can replace a snapshot that is damaged or gone only while it runs.
      if (isDamage(error)) this.#refused();
      else this.#handler.failed(error);
    }
  }

  #end(ok: boolean): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#ackTimer?.cancel();
    this.#pauseTimer?.cancel();
    const source = this.#source;
    if (source !== undefined && this.#reads === 0) void this.#guarded(() => source.close());
    this.#handler.ended(this.#to, source?.meta.index ?? (0 as LogIndex), ok);
  }

  #nowMs(): number {
    return this.#context.runtime.clock.monotonicMs();
  }
}
