/** The maximum window. It bounds the memory that a slow follower uses on the leader. */
const CHUNKS_MAX = 16;
/** The queueing delay that chunks may cause. Log entries wait in the same queue. */
const QUEUE_MS = 50;
/** If a round completes within this time, the link is fast and the window grows fourfold. */
const WIDE_MS = 80;

/**
 * How many chunks of a snapshot may be in flight. The window grows each round until chunks queue at a slow link or a
 * busy disk, where they would delay entries and heartbeats. One slow chunk may be a pause of a process; a queue slows
 * the whole round.
 */
export class StreamWindow {
  #chunks = 1;
  #chunksMax = CHUNKS_MAX;
  #quickestMs = Number.POSITIVE_INFINITY;
  /** Chunks of this round without an answer. */
  #unanswered = 1;
  #quickestOfRoundMs = Number.POSITIVE_INFINITY;

  get chunks(): number {
    return this.#chunks;
  }

  /** Records a chunk's round-trip time. */
  answered(tookMs: number): void {
    this.#quickestMs = Math.min(this.#quickestMs, tookMs);
    this.#quickestOfRoundMs = Math.min(this.#quickestOfRoundMs, tookMs);
    this.#unanswered -= 1;
    if (this.#unanswered > 0) return;
    const allWaited = this.#quickestOfRoundMs - this.#quickestMs > QUEUE_MS;
    const growth = tookMs < WIDE_MS ? 4 : 2;
    this.#begin(allWaited ? this.#chunks >> 1 : growth * this.#chunks);
  }

  /** A chunk was lost or skipped. An older program takes one at a time. */
  lost(): void {
    this.#chunksMax = Math.max(1, this.#chunks >> 1);
    this.#begin(1);
  }

  #begin(chunks: number): void {
    this.#chunks = Math.max(1, Math.min(this.#chunksMax, chunks));
    this.#unanswered = this.#chunks;
    this.#quickestOfRoundMs = Number.POSITIVE_INFINITY;
  }
}
