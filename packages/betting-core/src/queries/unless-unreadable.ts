import { ArchiveError } from "../kernel/base/errors.ts";

/** A missing file of the archive must not stop all payouts. */
export function unlessUnreadable<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ArchiveError) return undefined;
    throw error;
  }
}
