import type { Failure } from "../set-aside.ts";

/** What a member says about a failed entry. */
export interface Report {
  /** The sender has applied the log up to here, in this process or an earlier one, or has found that it can. */
  readonly passed: number;
  /** How far the sender's machine is now. */
  readonly applied: number;
  readonly release?: string;
  /** The sender cannot apply an entry that stands. Such a report is only a question, and its `failure` promises nothing. */
  readonly stranded?: { readonly wants?: SnapshotRange };
  /** It is on the sender's disk, so the sender waits for the verdict. */
  readonly failure?: Failure;
  /** An operator has asked the sender to set that entry aside. */
  readonly isOrdered?: boolean;
}

/** The snapshots whose last entry lies between these two, both included. */
export interface SnapshotRange {
  readonly from: number;
  readonly through: number;
}

/** A halted member sends it again and again, and the others answer with their own. */
export interface HaltReport {
  readonly type: "HaltReport";
  /** A {@link Report} as JSON. */
  readonly data: Uint8Array;
}

export function encodeReport(report: Report): HaltReport {
  return { type: "HaltReport", data: new TextEncoder().encode(JSON.stringify(report)) };
}

/** A report that cannot be read counts as lost. */
export function decodeReport({ data }: HaltReport): Report | undefined {
  try {
    const report = JSON.parse(new TextDecoder().decode(data)) as Report;
    const { passed, failure = { index: 0 } } = report;
    return Number.isSafeInteger(passed) && Number.isSafeInteger(failure.index) ? report : undefined;
  } catch {
    return undefined;
  }
}
