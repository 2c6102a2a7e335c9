import { brandError } from "../kernel/base/brand-error.ts";

/** The file of a book cannot be used. */
export class BookFileError extends Error {
  override readonly name = "BookFileError";
  /**
   * - `file_in_use`: another process, or another call, has the book open.
   * - `file_unreadable`: it is no book, damaged, from a later release, or out of reach.
   * - `write_failed`: the act may or may not be in the file. Open it again, and repeat the act with its key.
   * - `file_closed`: the book was closed, by `close` or after a failure.
   */
  readonly code: "file_in_use" | "file_unreadable" | "write_failed" | "file_closed";

  constructor(code: BookFileError["code"], message: string, cause?: unknown) {
    super(cause instanceof Error ? `${message}: ${cause.message}` : message, { cause });
    this.code = code;
  }

  static {
    brandError(this, "BookFileError");
  }
}
