// Messages that ask how far a member's machine is. An AppendEntriesReply says only what its disk has.
import type { LogIndex } from "../units.ts";

/** Asks whether the receiver has applied the log up to `index`. */
export interface AppliedCheck {
  readonly type: "AppliedCheck";
  /** Session and request number identify the check, so that a reply meant for an earlier process is ignored. */
  readonly session: number;
  readonly request: number;
  readonly index: LogIndex;
}

export interface AppliedCheckReply {
  readonly type: "AppliedCheckReply";
  readonly session: number;
  readonly request: number;
  readonly hasApplied: boolean;
}
