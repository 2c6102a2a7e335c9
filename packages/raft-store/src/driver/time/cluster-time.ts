import type { NodeId } from "../../units.ts";

/** Clock reports expire after this time. */
const REPORT_TTL_MS = 10_000;

interface ClockSample {
  /** The peer's wall clock minus our monotonic clock on receipt. Network delay can only make it too low. */
  readonly offsetMs: number;
  readonly atMs: number;
}

/**
 * The time for stamping entries: the local clock, clamped to a bound around the median of the voters' clocks (including
 * this one). So one wrong clock, even the leader's, moves the log's time by the bound at most. With two clocks the
 * earlier one counts, because a time stamp cannot be taken back.
 */
export class ClusterTime {
  readonly #skewMsMax: number;
  readonly #samples = new Map<NodeId, ClockSample>();

  /** @param skewMsMax the bound; 0 disables the correction */
  constructor(skewMsMax: number) {
    this.#skewMsMax = skewMsMax;
  }

  /** Records a voter's clock report. */
  record(from: NodeId, wallMs: number, monotonicMs: number): void {
    this.#samples.set(from, { offsetMs: wallMs - monotonicMs, atMs: monotonicMs });
  }

  /**
   * @param ownMs the local wall clock
   * @param voters the other voters; learners' clocks do not count
   * @returns the time stamp to use
   */
  now(ownMs: number, monotonicMs: number, voters: Iterable<NodeId>): number {
    const off = this.offsetMs(ownMs, monotonicMs, voters);
    if (Math.abs(off) <= this.#skewMsMax) return ownMs;
    return Math.floor(ownMs - off + Math.sign(off) * this.#skewMsMax);
  }

  /** This clock minus the median; 0 without reports or without a bound. */
  offsetMs(ownMs: number, monotonicMs: number, voters: Iterable<NodeId>, ageMsMax = REPORT_TTL_MS): number {
    if (this.#skewMsMax === 0) return 0;
    const clocks = [ownMs];
    for (const voter of voters) {
      const sample = this.#samples.get(voter);
      if (sample !== undefined && monotonicMs - sample.atMs < ageMsMax)
        clocks.push(sample.offsetMs + monotonicMs);
    }
    clocks.sort((a, b) => a - b);
    return ownMs - (clocks[(clocks.length - 1) >> 1] ?? ownMs);
  }
}
