// Everything a session sends, in order and no faster than the client reads. Slow clients are disconnected, so a
// connection costs the node about a megabyte at most.
import type { WorkBudget } from "../security/rate-limiter.ts";
import { type LongAnswer, PART_LENGTH } from "./long-answer.ts";
import type { SocketConnection } from "./socket-server.ts";
import type { TurnQueue } from "./turn-queue.ts";

/** A connection with more unread bytes is closed with 1013. Its client resumes where it was. */
export const BUFFER_BYTES_MAX = 1_048_576;
/** The next part of a long answer waits while the connection buffers more than this. */
const WINDOW_BYTES = 2 * PART_LENGTH;
const POLL_MS = 20;
/** The time a client has to make room for the next part. */
const STALL_MS_MAX = 10_000;
/** A slow client has this long to read up to the close frame, which gives the reason. */
const LINGER_MS = 10_000;
const TRY_AGAIN_LATER = 1013;

type Item = string | Uint8Array | LongAnswer;

interface OutboxOptions {
  /** The client's CPU budget. Long answers pause while it is empty. */
  readonly budget: WorkBudget;
  readonly turns: TurnQueue;
  readonly onError: (error: unknown) => void;
  readonly onClosing?: ((code: number) => void) | undefined;
}

export class Outbox {
  readonly #connection: SocketConnection;
  readonly #options: OutboxOptions;
  /** The queue is empty, or has an unfinished long answer and everything that waits behind it. */
  #queue: Item[] = [];
  #queuedBytes = 0;
  /**
   * How long the client has left no room. It is counted in polls, so that a pause of the node is not blamed on the
   * client.
   */
  #stalledMs = 0;
  #closed = false;

  constructor(connection: SocketConnection, options: OutboxOptions) {
    this.#connection = connection;
    this.#options = options;
  }

  get isOpen(): boolean {
    return !this.#closed;
  }

  get unreadBytes(): number {
    return this.#connection.bufferedBytes + this.#queuedBytes;
  }

  send(item: Item): void {
    if (this.#closed) return;
    if (this.unreadBytes > BUFFER_BYTES_MAX) this.close(TRY_AGAIN_LATER, "too slow");
    else if (this.#queue.length === 0 && typeof item !== "function") this.#connection.send(item);
    else {
      this.#queuedBytes += bytesOf(item);
      if (this.#queue.push(item) === 1) this.#flush();
    }
  }

  #flush(): void {
    try {
      for (let item = this.#queue[0]; item !== undefined; item = this.#queue[0]) {
        if (typeof item !== "function") this.#connection.send(item);
        else if (!this.#sendPart(item)) return;
        this.#queue.shift();
        this.#queuedBytes -= bytesOf(item);
      }
    } catch (error) {
      this.gone();
      this.#connection.terminate();
      this.#options.onError(error);
    }
  }

  /** Returns whether the answer is complete. If not, the next flush is scheduled. */
  #sendPart(answer: LongAnswer): boolean {
    const { budget, turns } = this.#options;
    const flushLater = (): void => turns.add(() => this.#flush());
    const isFull = this.#connection.bufferedBytes > WINDOW_BYTES;
    this.#stalledMs = isFull ? this.#stalledMs + POLL_MS : 0;
    if (this.#stalledMs > STALL_MS_MAX) this.close(TRY_AGAIN_LATER, "too slow");
    else if (isFull || budget.isUsedUp()) setTimeout(flushLater, POLL_MS).unref();
    else if (budget.charge(() => answer(this.#connection))) return true;
    else flushLater();
    return false;
  }

  close(code: number, reason: string): void {
    if (this.#closed) return;
    this.gone();
    this.#options.onClosing?.(code);
    this.#connection.close(code, reason);
    setTimeout(() => this.#connection.terminate(), LINGER_MS).unref();
  }

  /** The connection has ended: drops everything that waits. */
  gone(): void {
    this.#closed = true;
    this.#queue = [];
    this.#queuedBytes = 0;
  }
}

/** A long answer counts as one part, which limits how many can wait. */
function bytesOf(item: Item): number {
  return typeof item === "function" ? PART_LENGTH : item.length;
}
