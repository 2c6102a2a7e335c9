// The book's time never goes back, so a jump of the machine's clock must not reach the log unconfirmed. This clock follows
// the machine's through small corrections. At a jump it runs on by the monotonic clock, until somebody vouches for the new
// time.
import { uptime } from "node:os";

/** Two times that differ by no more than this count as the same. A market's closing time can bear it. */
export const STEP_MS_MAX = 1_000;
/** Some time services let a clock drift for days, and then correct it in one step. A larger step is a jump. */
export const CORRECTION_MS_MAX = 10_000;
/** After a backward correction, this clock runs at this share of its speed until the machine's has caught up. */
const SLOW_SPEED = 0.9;

export interface MachineClocks {
  wallMs(): number;
  /** It stands still while the machine sleeps. */
  monotonicMs(): number;
  /** It runs on while the machine sleeps. */
  uptimeMs(): number;
}

const THIS_MACHINE: MachineClocks = {
  wallMs: () => Date.now(),
  monotonicMs: () => performance.now(),
  uptimeMs: () => uptime() * 1_000,
};

export class SteadyClock {
  readonly #machine: MachineClocks;
  /** The time is the monotonic clock plus this. */
  #baseMs: number;
  /** The uptime less the monotonic clock, when it was last read. It grows by every sleep. */
  #sleptMs: number;
  #jumpMs = 0;
  /** The other nodes have shown that this jump is wrong. */
  #dismissedMs = 0;
  /** What this clock and the monotonic one showed at the last backward correction. */
  #slowSince: { readonly ms: number; readonly monotonicMs: number } | undefined;

  constructor(machine: MachineClocks = THIS_MACHINE) {
    this.#machine = machine;
    this.#baseMs = machine.wallMs() - machine.monotonicMs();
    this.#sleptMs = machine.uptimeMs() - machine.monotonicMs();
  }

  /** Whole milliseconds since 1970. */
  readonly now = (): number => {
    const wallMs = this.#machine.wallMs();
    const monotonicMs = this.#machine.monotonicMs();
    if (!isSame(wallMs - monotonicMs - this.#baseMs, this.#jumpMs)) this.addSleep();
    const offMs = wallMs - monotonicMs - this.#baseMs;
    const oldTimeMs = Math.max(Math.floor(monotonicMs + this.#baseMs), this.#slowMs(monotonicMs));
    if (Math.abs(offMs) > CORRECTION_MS_MAX) {
      this.#jumpMs = offMs;
      return oldTimeMs;
    }
    // The later of the two times counts, so a market that has closed by either takes no bet.
    if (offMs < -STEP_MS_MAX) this.#slowSince = { ms: oldTimeMs, monotonicMs };
    this.#baseMs += offMs;
    this.#jumpMs = this.#dismissedMs = 0;
    return Math.max(wallMs, this.#slowMs(monotonicMs));
  };

  #slowMs(monotonicMs: number): number {
    const since = this.#slowSince;
    return since === undefined ? 0 : Math.floor(since.ms + SLOW_SPEED * (monotonicMs - since.monotonicMs));
  }

  /** How far the machine's clock is ahead of this one; 0 while they agree. */
  get jumpMs(): number {
    this.now();
    return Math.round(this.#jumpMs);
  }

  /** Whether nobody knows yet which of the two times is right. */
  get isInDoubt(): boolean {
    const { jumpMs } = this;
    return jumpMs !== 0 && !isSame(jumpMs, this.#dismissedMs);
  }

  /** Counts the time that the machine has slept since the last call. */
  addSleep(): void {
    // A pause of this process between the two readings can only make the sleep look shorter.
    const sleptMs = this.#machine.uptimeMs() - this.#machine.monotonicMs();
    if (sleptMs - this.#sleptMs > STEP_MS_MAX) this.#baseMs += sleptMs - this.#sleptMs;
    this.#sleptMs = Math.max(this.#sleptMs, sleptMs);
  }

  /** Takes the machine's time, unless its clock has moved again since `jumpMs` was read. */
  confirm(jumpMs: number): void {
    if (jumpMs === 0 || !isSame(this.jumpMs, jumpMs)) return;
    this.#baseMs += this.#jumpMs;
    this.#slowSince = undefined;
  }

  /** Keeps the old time, and ends the doubt until the machine's clock moves again. */
  dismiss(jumpMs: number): void {
    this.#dismissedMs = jumpMs;
  }
}

export function isSame(oneMs: number, otherMs: number): boolean {
  return Math.abs(oneMs - otherMs) <= STEP_MS_MAX;
}
