// One simulated process: its clocks, its timers, and its end.
import type { Random } from "../../core/random.ts";
import type { Clock, Runtime, Scheduler, Timer } from "../../runtime.ts";
import type { VirtualTime } from "./virtual-time.ts";

/** A host's clock errors relative to simulator time. They persist across restarts. */
export interface MachineClock {
  /** Local milliseconds that pass in one virtual millisecond. */
  rate: number;
  /** Local wall clock minus simulator time, in milliseconds. May jump at any time. */
  wallOffsetMs: number;
}

/** Virtual time 0 as wall-clock time: an arbitrary date, the same in every run. */
export const WORLD_EPOCH_MS = Date.UTC(2024, 0, 1);

/**
 * The runtime of one process. After `kill`, no callback runs. During a pause, callbacks wait and then run late, in
 * order, as in a suspended process.
 */
export class SimRuntime implements Runtime {
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  readonly random: Random;
  readonly #time: VirtualTime;
  #alive = true;
  #pausedUntil = 0;
  #frozenUntil = 0;

  constructor(time: VirtualTime, machine: MachineClock, random: Random) {
    this.#time = time;
    this.random = random;
    // The rate may change during a run: the monotonic clock is integrated, so that it never goes back.
    let localMs = 0;
    let seenAt = time.now;
    let rate = machine.rate;
    this.clock = {
      monotonicMs: () => {
        localMs += (time.now - seenAt) * rate;
        seenAt = time.now;
        rate = machine.rate;
        return localMs;
      },
      wallMs: () => Math.floor(WORLD_EPOCH_MS + time.now + machine.wallOffsetMs),
    };
    this.scheduler = {
      after: (delayMs, callback) => this.#schedule(delayMs / machine.rate, callback),
      endOfTurn: (callback) => {
        this.#schedule(0, callback);
      },
    };
  }

  get alive(): boolean {
    return this.#alive;
  }

  /** Ends the process at once. */
  kill(): void {
    this.#alive = false;
  }

  /** Whether all threads of the process stand still, and not only the main one. */
  get isFrozen(): boolean {
    return this.#time.now < this.#frozenUntil;
  }

  /** Stops the process, or only its main thread, for a while; what is due meanwhile happens afterwards. */
  pause(durationMs: number, isOnlyBusy = false): void {
    if (!isOnlyBusy) this.#frozenUntil = Math.max(this.#frozenUntil, this.#time.now + durationMs);
    this.#pausedUntil = Math.max(this.#pausedUntil, this.#time.now + durationMs);
  }

  /** Runs `callback` in this process, now or when it continues; never if it is dead by then. */
  deliver(delayMs: number, callback: () => void): Timer {
    return this.#schedule(delayMs, callback);
  }

  #schedule(delayMs: number, callback: () => void): Timer {
    let cancelled = false;
    const fire = (): void => {
      if (cancelled || !this.#alive) return;
      if (this.#time.now < this.#pausedUntil) {
        this.#time.after(this.#pausedUntil - this.#time.now, fire);
      } else {
        callback();
      }
    };
    this.#time.after(delayMs, fire);
    return {
      cancel: () => {
        cancelled = true;
      },
    };
  }
}
