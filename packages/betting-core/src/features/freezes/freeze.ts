// A row of the list of what is frozen.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command, CommandType } from "../../all-features/commands.ts";
import type { FrozenSubject } from "../../kernel/apply/freezes-table.ts";
import type { UnixMillis, UserId } from "../../kernel/base/units.ts";

/** One frozen subject, and the entry that froze it. */
export interface FreezeView {
  /** The log index of the entry. It names the freeze, and several subjects can share it. */
  readonly index: number;
  readonly at: UnixMillis;
  readonly subject: FrozenSubject;
  readonly command: CommandType;
  readonly actor: UserId;
  /** With `payouts`, this says which sums differ. */
  readonly reason?: string;
  /** The entry has not failed itself. Its rule was not run, because it keeps failing. */
  readonly isUntried?: true;
}

export interface Freeze extends FreezeView {
  readonly key?: string;
  /** The command's own rule failed, so the same request would fail again under another key. */
  readonly isOwnFailure?: true;
  /** The command was meant to protect somebody, so the release carries it out. */
  readonly protection?: Command;
}

export function freezeViews({ freezes }: BookState): FreezeView[] {
  return freezes.all.map(({ key: _key, isOwnFailure: _isOwn, protection: _protection, ...view }) => view);
}
