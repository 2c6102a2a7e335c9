// `RaftError` is for callers: it has a stable code and says whether a retry is safe. `RaftInvariantError` reports a
// violated invariant, and stops the node.

/**
 * - `safe`: nothing was appended to the log; the same call may be repeated at will.
 * - `same-key`: the command may or may not have taken effect; repeat it only with its idempotency key.
 * - `no`: repeating cannot help.
 */
export type Retry = "safe" | "same-key" | "no";

const RETRY = {
  /** No leader was known before the deadline; the command never reached a log. */
  RAFT_NO_LEADER: "safe",
  /** Only the leader can perform the operation, and this node is not the leader. */
  RAFT_NOT_LEADER: "safe",
  /** Too many commands or bytes are in flight; the command was refused before it reached a log. */
  RAFT_OVERLOADED: "safe",
  /** The leader's disk is nearly full; the command was refused before it reached a log. */
  RAFT_LOW_SPACE: "safe",
  /** This replica has not caught up with the index asked for before the deadline. */
  RAFT_REPLICA_BEHIND: "safe",
  /** The deadline passed before anything was appended. */
  RAFT_TIMEOUT: "safe",
  /** The command was sent to a leader, and may or may not have been committed. */
  RAFT_OUTCOME_UNKNOWN: "same-key",
  /** The node is closing or closed; nothing was appended. */
  RAFT_SHUTDOWN: "safe",
  /** A write or sync failed; the node has stopped, since the disk's state cannot be known. */
  RAFT_STORAGE_FAILED: "no",
  /** The machine threw while it made a snapshot (the log grows meanwhile), or `apply` returned a promise (the node stops). */
  RAFT_MACHINE_FAILED: "no",
  /** The data on disk are damaged. The node does not run with them. */
  RAFT_STORAGE_CORRUPT: "no",
  /** The options, or the data directory, do not fit this cluster. */
  RAFT_CONFIG_INVALID: "no",
  /** A membership change is under way, or the leader has not committed in its own term yet. */
  RAFT_CONFIG_IN_PROGRESS: "safe",
  /** The change is invalid for the current members, such as removing an unknown member or adding an existing one. */
  RAFT_MEMBERSHIP_INVALID: "no",
  /** The log contains an entry type or a machine version that this program does not support. */
  RAFT_UPGRADE_REQUIRED: "no",
  /** Some member has not confirmed that its program supports the requested machine version. */
  RAFT_VERSION_UNSUPPORTED: "safe",
  /** This replica's state differs from the majority's, or no state has a majority; the node has stopped. */
  RAFT_STATE_DIVERGED: "no",
  /** The members needed for the change are unresponsive or too far behind. Retry later. */
  RAFT_NOT_CAUGHT_UP: "safe",
  /** Leadership is being handed over. */
  RAFT_TRANSFERRING: "safe",
  /** The chosen member did not take over in time. */
  RAFT_TRANSFER_FAILED: "safe",
} as const satisfies Record<string, Retry>;

/** The stable codes. They do not change between major versions; messages do. */
export type RaftErrorCode = keyof typeof RETRY;

/** Every code, for documentation and mapping tables. */
export const RAFT_ERROR_CODES = Object.keys(RETRY) as readonly RaftErrorCode[];

/** An operational failure. `code` is stable; `retry` says whether the call may be repeated. */
export class RaftError extends Error {
  override readonly name = "RaftError";
  readonly code: RaftErrorCode;
  readonly retry: Retry;
  /** With `RAFT_STORAGE_CORRUPT`: the data have a format that this program does not know, so they may well be sound. */
  declare readonly isUnknownFormat?: true;

  constructor(code: RaftErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
    this.retry = RETRY[code];
    const cause = options?.cause;
    if (cause instanceof UnknownFormatError || (cause instanceof RaftError && cause.isUnknownFormat))
      this.isUnknownFormat = true;
  }

  static {
    brandError(this, "RaftError");
  }
}

export function noLeaderError(): RaftError {
  return new RaftError(
    "RAFT_NO_LEADER",
    "no leader was known before the deadline: a majority of the members must run and reach each other",
  );
}

/** A newer program may have written these bytes. A `RaftError` that this has caused has `isUnknownFormat`. */
export class UnknownFormatError extends Error {
  override readonly name = "UnknownFormatError";
}

export function unknownVersion(version: unknown): UnknownFormatError {
  return new UnknownFormatError(`version ${String(version)} of the format is not known to this program`);
}

/** A safety invariant is violated. Never catch this to continue: the node stops rather than diverge. */
export class RaftInvariantError extends Error {
  override readonly name = "RaftInvariantError";

  static {
    brandError(this, "RaftInvariantError");
  }
}

/** Throws RaftInvariantError with the message and details unless `condition` holds. Enabled in production. */
export function assertInvariant(
  condition: boolean,
  message: string,
  details: Readonly<Record<string, unknown>> = {},
): asserts condition {
  if (condition) return;
  const detail = Object.entries(details)
    .map(([name, value]) => `${name}=${String(value)}`)
    .join(" ");
  throw new RaftInvariantError(detail === "" ? message : `${message} (${detail})`);
}

/**
 * Makes `instanceof` hold for the errors of every copy of this library. Next.js, for example, bundles one copy for pages
 * and one for routes. A subclass inherits the test, but still matches only its own instances.
 *
 * @param name it identifies the class across releases, and survives a minifier
 */
export function brandError(errorClass: { readonly prototype: Error }, name: string): void {
  const brand = Symbol.for(`quorumbook.raft-store.${name}`);
  Object.defineProperty(errorClass.prototype, brand, { value: true });
  Object.defineProperty(errorClass, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      if (this !== errorClass) return Function.prototype[Symbol.hasInstance].call(this, value);
      return typeof value === "object" && value !== null && brand in value;
    },
  });
}
