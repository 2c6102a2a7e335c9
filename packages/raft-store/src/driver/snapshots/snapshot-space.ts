import type { Clock } from "../../runtime.ts";
import type { SpaceWatch } from "../disk/space-watch.ts";

/** The pause after a failed snapshot: each attempt may write hundreds of megabytes. */
const BACKOFF_MS = 60_000;
/** The shortest time between two measurements during that pause. A leader offers its snapshot once a second. */
const RECHECK_MS = 500;
/** How many pauses may end early until a snapshot succeeds, because free space can rise and fall forever. */
const EARLY_ATTEMPTS_MAX = 3;

type Space = Pick<SpaceWatch, "snapshotBytesMax" | "measureSnapshotBytesMax">;

/**
 * Decides whether the disk has room for a snapshot, this node's or the leader's. The log has priority, because a
 * snapshot can wait.
 */
export class SnapshotSpace {
  readonly #space: Space;
  readonly #clock: Pick<Clock, "monotonicMs">;
  readonly #warn: () => void;
  #notBeforeMs = Number.NEGATIVE_INFINITY;
  #warned = false;
  /** A lower bound on the snapshot size, from an attempt that ran out of space. */
  #bytesMin = 0;
  /** The pause after an attempt that ran out of space. Unlike that of `backOff`, it ends when room returns. */
  #pause: { readonly untilMs: number; recheckMs: number } | undefined;
  #earlyAttempts = 0;
  /** The room that the disk showed for the last early attempt. If that failed too, a quota may hide the real limit. */
  #doubtfulBytes = 0;

  /** @param warn called once each time room runs out */
  constructor(space: Space, clock: Pick<Clock, "monotonicMs">, warn: () => void) {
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
    const notBeforeMs = Math.max(this.#notBeforeMs, this.#pause?.untilMs ?? Number.NEGATIVE_INFINITY);
    if (!isRequested && this.#clock.monotonicMs() < notBeforeMs) return false;
    this.#warned = false;
    return true;
  }

  /** Ends the pause after `ranOut` if the disk now has room for a snapshot of `bytes`. Never rejects. */
  async recheck(bytes: number): Promise<void> {
    const pause = this.#pause;
    if (pause === undefined || this.#earlyAttempts >= EARLY_ATTEMPTS_MAX) return;
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < pause.recheckMs || nowMs >= pause.untilMs) return;
    pause.recheckMs = nowMs + RECHECK_MS;
    const roomBytes = await this.#space.measureSnapshotBytesMax();
    if (roomBytes === undefined || pause !== this.#pause) return;
    const neededBytes = Math.max(bytes, this.#bytesMin);
    if (roomBytes < neededBytes) {
      // The disk is visibly full, which explains the failure without a quota.
      this.#doubtfulBytes = 0;
    } else if (roomBytes - this.#doubtfulBytes >= neededBytes) {
      this.#doubtfulBytes = roomBytes;
      this.#earlyAttempts += 1;
      this.#pause = undefined;
    }
  }

  /**
   * Records that a snapshot ran out of space.
   *
   * @param bytesMin how far it got, if its size is not known in advance
   */
  ranOut(bytesMin = 0): void {
    const nowMs = this.#clock.monotonicMs();
    this.#bytesMin = bytesMin;
    this.#pause = { untilMs: nowMs + BACKOFF_MS, recheckMs: nowMs + RECHECK_MS };
    this.#warnOnce();
  }

  /** Records that a whole snapshot was written, and forgets earlier shortages. */
  succeeded(): void {
    this.#bytesMin = 0;
    this.#pause = undefined;
    this.#earlyAttempts = 0;
    this.#doubtfulBytes = 0;
  }

  /** Delays the next snapshot however much room there is, unless a caller requests one. */
  backOff(): void {
    this.#notBeforeMs = this.#clock.monotonicMs() + BACKOFF_MS;
  }

  #warnOnce(): void {
    if (this.#warned) return;
    this.#warned = true;
    this.#warn();
  }
}
