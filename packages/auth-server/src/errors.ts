// Failures of the environment, as exceptions with stable codes. Refusals that a client can act on are in
// http/problem.ts instead.

/**
 * The store of accounts failed.
 *
 * - `STORE_UNAVAILABLE`: it cannot be reached or is busy. Nothing is known to be lost; a retry is safe.
 * - `STORE_FAILED`: a retry cannot help (disk full, damaged file). What it
 *   answered before still holds, but the process must stop rather than continue without durability.
 */
export class StoreError extends Error {
  readonly code: "STORE_UNAVAILABLE" | "STORE_FAILED";

  constructor(code: StoreError["code"], message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "StoreError";
    this.code = code;
  }
}

export function isUnavailable(error: unknown): error is StoreError & { readonly code: "STORE_UNAVAILABLE" } {
  return error instanceof StoreError && error.code === "STORE_UNAVAILABLE";
}

/** The signing keys on disk cannot be read or written. The message names the file, never its content. */
export class KeyStoreError extends Error {
  readonly code = "KEY_STORE_FAILED";

  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "KeyStoreError";
  }
}

/** A failed command. The message is for the operator. */
export class CommandError extends Error {
  override readonly name = "CommandError";
}

/** The message of any thrown value. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : JSON.stringify(error);
}
