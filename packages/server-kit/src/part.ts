// A server as a part of a process. It touches no signal and no variable of that process, so several can share one.
import type { Environment } from "./config-readers.ts";
import type { LogOutput } from "./log-output.ts";

/** What a process gives to a part. */
export interface PartHost {
  readonly env: Environment;
  readonly output: LogOutput;
  /** It is called for a failure after which the part must not go on. */
  readonly onFatal: (error: unknown) => void;
  /** Whether the server was told to stop while it is still starting. */
  readonly isStopping?: () => boolean;
}

export interface RunningPart {
  /** Reads again those of its files that may change while it runs. */
  reload?(): void;
  /** @param signal what has asked for the stop, for the log */
  close(signal: string): Promise<void>;
}

/** Resolves when the part listens. @throws ConfigError for a wrong setting */
export type RunPart = (host: PartHost) => Promise<RunningPart>;

/** The exit code for damaged data (EX_DATAERR). */
export const EXIT_DAMAGED = 65;

/** Whether a node's files are damaged. A full disk, a newer format and a broken invariant are no damage. */
export function isDamage(error: unknown): boolean {
  return /^(?:RAFT_STORAGE_CORRUPT|FILE_DAMAGED)$/.test(String(codeOf(error))) && !isNewerFormat(error);
}

/** Whether a node's files need a newer release. The log gives some of those the code of damage, and a mark. */
export function isNewerFormat(error: unknown): boolean {
  const isMarked = error instanceof Error && "isUnknownFormat" in error && error.isUnknownFormat === true;
  return isMarked || codeOf(error) === "RAFT_UPGRADE_REQUIRED";
}

function codeOf(error: unknown): unknown {
  return error instanceof Error && "code" in error ? error.code : undefined;
}
