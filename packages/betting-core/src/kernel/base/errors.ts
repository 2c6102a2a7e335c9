// The errors that the book throws. Refusals are values: see rejections.ts.

import { brandError } from "./brand-error.ts";

/** What was wrong with bytes that should have been a command, a snapshot or a record. */
export type CodecErrorCode = "CODEC_MALFORMED" | "CODEC_VERSION" | "CODEC_CHECKSUM" | "CODEC_TRUNCATED";

/** The bytes are invalid. Nothing was changed. */
export class CodecError extends Error {
  readonly code: CodecErrorCode;

  constructor(code: CodecErrorCode, message: string) {
    super(message);
    this.name = "CodecError";
    this.code = code;
  }

  static {
    brandError(this, "CodecError");
  }
}

/** Why a query could not read the archive. */
export type ArchiveErrorCode =
  /** The block is missing or damaged here. A repeat is safe, and works once the block is there. */
  | "ARCHIVE_UNAVAILABLE"
  /** The segment was deleted for good. */
  | "ARCHIVE_FORGOTTEN";

/** A query needs a block of the archive that it cannot get. Nothing was changed. */
export class ArchiveError extends Error {
  readonly code: ArchiveErrorCode;
  readonly segment: number;
  readonly block: number;

  /** @param problem continues the sentence "segment 7 of the archive …" */
  constructor(code: ArchiveErrorCode, segment: number, block: number, problem: string) {
    super(`segment ${segment} of the archive ${problem}`);
    this.name = "ArchiveError";
    this.code = code;
    this.segment = segment;
    this.block = block;
  }

  static {
    brandError(this, "ArchiveError");
  }
}

/** The book contradicts itself. It must not be used any more: stop, rather than diverge from other replicas. */
export class InvariantError extends Error {
  readonly code = "BOOK_INVARIANT_BROKEN";

  constructor(message: string) {
    super(message);
    this.name = "InvariantError";
  }

  static {
    brandError(this, "InvariantError");
  }
}

/** Throws unless the condition holds. It stays on in production, because a wrong book is worse than none. */
export function invariant(holds: boolean, message: string | (() => string)): asserts holds {
  if (!holds) fail(message);
}

/** Without the throw, `invariant` is so small that the engine always inlines it. */
function fail(message: string | (() => string)): never {
  throw new InvariantError(typeof message === "string" ? message : message());
}
