// Watches whether the messages that this node puts into the stream come back to it. A server that is cut off from the
// others, or behind them, still answers pings and says that there is nothing new.

/** A stored message comes back within this time, unless the reader's server is behind. */
const READER_MS_MAX = 3_000;
/**
 * The node changes its server after this long. NATS elects a leader in less time, and no other server would help
 * meanwhile.
 */
const SERVER_MS_MAX = 10_000;

export class EchoWatch {
  /** When the wait for a sent message began, in milliseconds. */
  #sentSince: number | undefined;
  /** When NATS acknowledged the message, or when the reader was last replaced. */
  #storedSince: number | undefined;

  sent(nowMs: number): void {
    this.#sentSince ??= nowMs;
  }

  stored(nowMs: number): void {
    // The message can arrive before its acknowledgement.
    if (this.#sentSince === undefined || this.#storedSince !== undefined) return;
    this.#storedSince = nowMs;
    // The connected server is not cut off, so the timer restarts for the way back.
    this.#sentSince = nowMs;
  }

  heard(): void {
    this.#sentSince = undefined;
    this.#storedSince = undefined;
  }

  /** What is to be replaced now, if anything. */
  due(nowMs: number): "reader" | "server" | undefined {
    if (this.#sentSince !== undefined && nowMs - this.#sentSince >= SERVER_MS_MAX) {
      this.heard();
      return "server";
    }
    if (this.#storedSince === undefined || nowMs - this.#storedSince < READER_MS_MAX) return undefined;
    this.#storedSince = nowMs;
    return "reader";
  }
}
