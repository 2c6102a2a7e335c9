import type { Failure } from "../set-aside.ts";

/** What a member says about a failed entry. */
export interface Report {
  /** The sender has applied the log up to here, in this process or an earlier one, or has found that it can. */
  readonly passed: number;
  /** It is on the sender's disk, so the sender waits for the verdict. */
  readonly failure?: Failure;
  /** An operator has asked the sender to set that entry aside. */
  readonly isOrdered?: boolean;
}

/** A halted member sends it again and again, and the others answer with their own. */
export interface HaltReport {
  readonly type: "HaltReport";
  /** A {@link Report} as JSON. */
  readonly data: Uint8Array;
}
