// A row can outlive the segment that has its bet or its game.

import { ArchiveError } from "../../kernel/base/errors.ts";

/** Returns undefined if the read needs a segment that an operator has deleted. */
export function unlessDeleted<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ArchiveError && error.code === "ARCHIVE_FORGOTTEN") return undefined;
    throw error;
  }
}
