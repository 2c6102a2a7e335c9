// Gives up the oldest segments for good. Their hashes stay, and so do all balances and the keys of payments.

import { DAY_MS } from "../accounts/limit-windows.ts";
import type { ForgetArchive } from "../../commands.ts";
import { countWhile } from "../../base/numbers/count-while.ts";
import type { Outcome } from "../../outcomes.ts";
import { invalid, rejected } from "../../base/rejected.ts";
import type { BookState } from "../../state/book-state.ts";

/** A mistyped year must not delete recent records. */
const AGE_MS_MIN = 365 * DAY_MS;

export function forgetArchive(state: BookState, command: ForgetArchive): Outcome<"forgetArchive"> {
  const { type, actor, before, reason } = command;
  const { archive, order } = state;
  if (before > state.at - AGE_MS_MIN) return rejected(invalid("before", "must be at least 365 days ago"));
  // A game that is still in memory needs its bets when it comes to rest.
  let oldestKept = Number.POSITIVE_INFINITY;
  for (const game of archive.kept.games()) oldestKept = Math.min(oldestKept, order.firstOf(game));
  const count = countWhile(archive.segments.length, (place) => {
    const { at, bets } = archive.segment(place + 1);
    return at < before && bets < oldestKept;
  });
  if (count <= archive.forgotten) return { status: "accepted", type, changed: false };
  const after = { segments: count, until: archive.segment(count).at };
  state.note(type, { actor, reason, before: { segments: archive.forgotten }, after });
  archive.forgotten = count;
  state.files.clear();
  state.reference = 1;
  return { status: "accepted", type, changed: true };
}
