import type { Entry } from "./core/entry.ts";
import type { SetAside } from "./core/verdict.ts";
import type { LogIndex, Term, UnixMillis } from "./units.ts";

/** A log entry on disk, committed or not. */
export interface LoggedEntry {
  readonly index: LogIndex;
  readonly term: Term;
  /** The leader's clock when it appended it. */
  readonly at: UnixMillis;
  /** A command, or one of the store's own entries. A `noop` begins a leader's term, or holds the verdict on a failed command. */
  readonly type: "noop" | "command" | "config" | "version" | "digest" | "cluster";
  /** For a command: its encoded bytes. */
  readonly data: Uint8Array;
  /** The command is set aside. A replay must give it to `SetAsideOptions.apply`, and not to the machine. */
  readonly setAside?: SetAside;
}

export function loggedEntry(
  { index, term, at, type, data }: Entry,
  setAside: SetAside | undefined,
): LoggedEntry {
  // Its entry carries what a verdict says, so readers need not know that type.
  return { index, term, at, type: type === "verdict" ? "noop" : type, data, ...(setAside && { setAside }) };
}
