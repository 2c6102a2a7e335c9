/** The maximum window. It bounds the memory that a slow follower uses on the leader. */
const CHUNKS_MAX = 16;
/** The queueing delay that chunks may cause. Log entries wait in the same queue. */
const QUEUE_MS = 50;
/** If a round completes within this time, the link is fast and the window grows fourfold. */
const FAST_ROUND_MS = 80;

/**
 * How many chunks of a snapshot may be in flight. The window grows each round until chunks queue at a slow link or a
 * busy disk, where they would delay entries and heartbeats. One slow chunk may be a pause of a process; a queue slows
 * the whole round.
 */
export class StreamWindow {
  #chunks = 1;
  #chunksMax = CHUNKS_MAX;
  #minRttMs = Number.POSITIVE_INFINITY;
  /** Chunks of this round without an answer. */
  #unanswered = 1;
  #roundMinRttMs = Number.POSITIVE_INFINITY;

  get chunks(): number {
    return this.#chunks;
  }

  /** Records a chunk's round-trip time. */
  answered(rttMs: number): void {
    this.#minRttMs = Math.min(this.#minRttMs, rttMs);
    this.#roundMinRttMs = Math.min(this.#roundMinRttMs, rttMs);
    this.#unanswered -= 1;
    if (this.#unanswered > 0) return;
    const allWaited = this.#roundMinRttMs - this.#minRttMs > QUEUE_MS;
    const growth = rttMs < FAST_ROUND_MS ? 4 : 2;
    this.#startRound(allWaited ? this.#chunks >> 1 : growth * this.#chunks);
  }

  /** A chunk was lost or skipped. */
  lost(): void {
    this.#chunksMax = Math.max(1, this.#chunks >> 1);
    this.#startRound(1);
  }

  #startRound(chunks: number): void {
    this.#chunks = Math.max(1, Math.min(this.#chunksMax, chunks));
    this.#unanswered = this.#chunks;
    this.#roundMinRttMs = Number.POSITIVE_INFINITY;
  }
}
