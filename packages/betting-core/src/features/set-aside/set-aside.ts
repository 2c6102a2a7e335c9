// Takes the place of `apply` for an entry that no replica could apply. It runs none of the rules, since any may have the bug.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import type { Applied } from "../../all-features/outcomes.ts";
import { beginEntry, type Entry } from "../../kernel/apply/apply.ts";
import type { FailedWork } from "../../kernel/apply/failed-work.ts";
import { invariant } from "../../kernel/base/errors.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { NumberedBet, plainBetOf } from "../../kernel/bets/numbered-bet.ts";
import { freezeFor } from "./freeze-for.ts";

export function setAside(
  state: BookState,
  logged: Command | NumberedBet,
  entry: Entry,
  work: FailedWork,
): Applied {
  invariant(
    Math.max(state.version, entry.version ?? 1) >= SINCE.settingAside,
    `a book of version ${state.version} cannot set an entry aside`,
  );
  beginEntry(state, entry.index, entry.at, entry.version ?? 1);
  return freezeFor(state, logged instanceof NumberedBet ? plainBetOf(state, logged) : logged, work);
}
