// What a user gives the simulator, so that it runs their state machine instead of its own.
import type { CommandCodec, StateMachine } from "../../state-machine.ts";

/** Randomness derived from the run's seed. A subject must use no other. */
export interface Draw {
  /** A whole number in [0, n). */
  below(n: number): number;
  /** A number in [low, high). */
  between(low: number, high: number): number;
  /** True with probability `p`. */
  chance(p: number): boolean;
  /** One of the items. */
  pick<T>(items: readonly T[]): T;
}

/** Your state machine, with a generator for its commands. */
export interface Subject<Command, Result, Machine = StateMachine<Command, Result>> {
  /** Makes a new machine in its first state. Every simulated process gets its own. */
  machine(): Machine;
  /** Draws a client's next command. */
  command(draw: Draw): Command;
  /** The same codec as for `RaftStore.open`, with the same default. */
  readonly codec?: CommandCodec<Command>;
  /** The machine version with which all commands are applied. The default is 1. */
  readonly version?: number;
  /**
   * Returns the state by which machines are compared: JSON values, maps, sets, dates, big integers or bytes. The default
   * is the machine's own `digest`, or else the bytes of its snapshot.
   */
  digest?(machine: Machine): unknown;
  /** Checks a rule that must hold after any command. Throw any error to fail the run. */
  check?(machine: Machine): void;
}
