// Takes the place of `apply` for an entry that no replica could apply. It runs none of the rules, since any may have the bug.

import { invariant } from "../base/errors.ts";
import { SINCE } from "../base/versions.ts";
import type { Command, Entry } from "../commands.ts";
import { NumberedBet, plainBetOf } from "../features/bets/numbered-bet.ts";
import type { FailedWork } from "../features/freezes/failed-work.ts";
import type { Applied } from "../outcomes.ts";
import type { BookState } from "../state/book-state.ts";
import { beginEntry } from "./apply.ts";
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
