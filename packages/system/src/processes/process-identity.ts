import { signalProcess, startTimeOf } from "@quorumbook/raft-store/platform";

/** Identifies a process across runs. Process ids are reused, but not with the same start time. */
export interface ProcessIdentity {
  readonly pid: number;
  /** From `startTimeOf`; null if the process had already exited. */
  readonly startedAt: string | null;
  /** The start time in the format of earlier releases. */
  readonly startedAtTicks?: number | null;
}

export function identityOf(pid: number): ProcessIdentity {
  return { pid, startedAt: startTimeOf(pid) };
}

/** Whether this exact process still runs. False for a zombie, and if its start time is unknown. */
export function isAlive({ pid, startedAt, startedAtTicks }: ProcessIdentity): boolean {
  const known = startedAt ?? startedAtTicks?.toString();
  return known !== undefined && startTimeOf(pid) === known;
}

/** Signals this exact process. Returns false if it has exited. */
export function signalIfAlive(identity: ProcessIdentity, signal: NodeJS.Signals): boolean {
  if (!isAlive(identity)) return false;
  try {
    signalProcess(identity.pid, signal);
    return true;
  } catch (error) {
    if (isSystemError(error, "ESRCH")) return false;
    throw error;
  }
}

export function isSystemError(error: unknown, ...codes: readonly string[]): error is NodeJS.ErrnoException {
  return error instanceof Error && "code" in error && codes.includes(String(error.code));
}
