import { logIndex, type LogIndex } from "../../units.ts";

/** The number of samples kept. The retained size is accurate to one part in this many. */
const POINTS = 16;

/** Samples the log size at applied indexes, to find the compaction point that keeps about `keepBytes` of log. */
export class TrailingLog {
  readonly #keepBytes: number;
  #points: { readonly index: LogIndex; readonly bytes: number }[] = [];
  #bytes = 0;
  #snapshotBytes = 0;
  #snapshotBytesBefore = 0;

  constructor(keepBytes: number) {
    this.#keepBytes = keepBytes;
  }

  /** Bytes applied since the start. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Bytes applied since the last snapshot. */
  get bytesSinceSnapshot(): number {
    return this.#bytes - this.#snapshotBytes;
  }

  applied(index: LogIndex, bytes: number): void {
    this.#bytes += bytes;
    const last = this.#points.at(-1);
    if (last !== undefined && this.#bytes - last.bytes < this.#keepBytes / POINTS) return;
    this.#points.push({ index, bytes: this.#bytes });
    while ((this.#points[1]?.bytes ?? Number.POSITIVE_INFINITY) <= this.#bytes - this.#keepBytes)
      this.#points.shift();
  }

  snapshotStarted(): void {
    this.#snapshotBytesBefore = this.#snapshotBytes;
    this.#snapshotBytes = this.#bytes;
  }

  /** Undoes the last `snapshotStarted`. */
  snapshotAborted(): void {
    this.#snapshotBytes = this.#snapshotBytesBefore;
  }

  /**
   * The machine was read from a snapshot. What the log still has before it counts as applied. Otherwise a node that
   * restarts before it has applied `keepBytes` would never compact its log.
   */
  restored(covered: readonly { readonly lastIndex: LogIndex; readonly bytes: number }[] = []): void {
    this.#points = [];
    for (const { lastIndex, bytes } of covered) this.applied(lastIndex, bytes);
    this.snapshotStarted();
  }

  /** The highest sampled index with at least `keepBytes` applied after it; 0 if none. */
  compactThrough(): LogIndex {
    const point = this.#points[0];
    return point !== undefined && this.#bytes - point.bytes >= this.#keepBytes ? point.index : logIndex(0);
  }
}
