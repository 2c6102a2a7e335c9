import type { Clock } from "../../runtime.ts";
import type { SpaceWatch } from "../disk/space-watch.ts";

/** The pause after a failed snapshot: each attempt may write hundreds of megabytes. */
const BACKOFF_MS = 60_000;

/**
 * Decides whether the disk has room for a snapshot, this node's or the leader's. The log has priority, because a
 * snapshot can wait.
 */
export class SnapshotSpace {
  readonly #space: Pick<SpaceWatch, "snapshotBytesMax">;
  readonly #clock: Pick<Clock, "monotonicMs">;
  readonly #warn: () => void;
  #notBeforeMs = Number.NEGATIVE_INFINITY;
  #warned = false;
  /** A lower bound on the snapshot size, from an attempt that ran out of space. */
  #bytesMin = 0;

  /** @param warn called once each time room runs out */
  constructor(
    space: Pick<SpaceWatch, "snapshotBytesMax">,
    clock: Pick<Clock, "monotonicMs">,
    warn: () => void,
  ) {
    this.#space = space;
    this.#clock = clock;
    this.#warn = warn;
  }

  /**
   * @param bytes its expected size; the latest snapshot stays on the disk meanwhile
   * @param isRequested a caller requested it and may have freed space, so skip the back-off
   */
  has(bytes: number, isRequested: boolean): boolean {
    if (this.#space.snapshotBytesMax < Math.max(bytes, this.#bytesMin)) {
      this.#warnOnce();
      return false;
    }
    if (!isRequested && this.#clock.monotonicMs() < this.#notBeforeMs) return false;
    this.#warned = false;
    return true;
  }

  /** Records that a snapshot ran out of space after `bytes`. */
  ranOut(bytes: number): void {
    this.#bytesMin = bytes;
    this.backOff();
    this.#warnOnce();
  }

  /** Delays the next snapshot, unless a caller requests one. */
  backOff(): void {
    this.#notBeforeMs = this.#clock.monotonicMs() + BACKOFF_MS;
  }

  #warnOnce(): void {
    if (this.#warned) return;
    this.#warned = true;
    this.#warn();
  }
}
