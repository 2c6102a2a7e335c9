/**
 * The only source of time and randomness for driver, storage and transport. The simulator substitutes a virtual clock
 * and a seeded generator to replay a run exactly.
 */

export interface Clock {
  /** Milliseconds since an arbitrary start, with fractions; never goes back. For durations and deadlines. */
  monotonicMs(): number;
  /** Whole milliseconds since the Unix epoch. May jump; used only for time stamps and clock reports. */
  wallMs(): number;
}

/** A timer that has not fired yet. */
export interface Timer {
  /** The callback will not be called. Cancelling twice, or after it fired, does nothing. */
  cancel(): void;
}

export interface Scheduler {
  /** Calls `callback` once, no earlier than `delayMs` from now. */
  after(delayMs: number, callback: () => void): Timer;
  /**
   * Calls `callback` once pending I/O has been processed (`setImmediate` in Node.js). Callbacks run in the order in
   * which they were given. This enables batching: everything that arrives in one turn of the event loop shares one
   * step, one write and one frame.
   */
  endOfTurn(callback: () => void): void;
}

export interface Random {
  /** A whole number in [0, 2³²), uniform. */
  uint32(): number;
}

export interface Runtime {
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  readonly random: Random;
}
