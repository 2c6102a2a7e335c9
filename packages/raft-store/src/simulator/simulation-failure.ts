import { brandError } from "../errors.ts";

/** What the simulator has found. This is an open list: a release may add to it. */
export type SimulationFailureCode =
  | "not_deterministic"
  | "snapshot_incomplete"
  | "snapshot_changed"
  | "restore_keeps_state"
  | "state_never_changes"
  | "threw"
  | "run_failed";

/** A machine has failed in the simulator. The message says what differed, and what to do. */
export class SimulationFailure extends Error {
  override readonly name = "SimulationFailure";
  readonly code: SimulationFailureCode;
  /** Give this as the option `seed` to repeat the run. */
  readonly seed: number;

  constructor(code: SimulationFailureCode, seed: number, message: string, options?: ErrorOptions) {
    super(`${message}\nTo repeat this run, give simulateMachine the option { seed: ${seed} }.`, options);
    this.code = code;
    this.seed = seed;
  }

  static {
    brandError(this, "SimulationFailure");
  }
}
