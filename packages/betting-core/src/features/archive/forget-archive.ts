// Gives up the oldest segments for good. Their hashes stay, and so do all balances and the keys of payments.

import { fieldsOf, reason, time } from "../../base/bytes/layout.ts";
import { countWhile } from "../../base/numbers/count-while.ts";
import { invalid } from "../../base/rejected.ts";
import type { UnixMillis } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import { SINCE } from "../../base/versions.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import type { BookState } from "../../state/book-state.ts";
import { type Changed, changedOrNot } from "../../state/views/answers.ts";
import { DAY_MS } from "../accounts/limit-windows.ts";
import { HEAD, isChangeable } from "../multiples/multiple-row.ts";

/** A mistyped year must not delete recent records. */
const AGE_MS_MIN = 365 * DAY_MS;

/** Gives up the segments of the archive that end before that time, for good. */
export interface ForgetArchive extends Envelope {
  readonly type: "forgetArchive";
  /** This time must be at least 365 days ago. */
  readonly before: UnixMillis;
  readonly reason: string;
}

export const forgetArchive: Declaration<ForgetArchive, Changed> = {
  type: "forgetArchive",
  since: 2,
  actor: "any",
  body: fieldsOf({ before: time, reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: null,

  decide(state, command) {
    const { type, actor, before, reason } = command;
    const { archive, order } = state;
    if (before > state.at - AGE_MS_MIN) return invalid("before", "must be at least 365 days ago");
    // A game in memory needs the files of its kept bets once it is archived itself, so those segments must stay.
    let oldestKept = Number.POSITIVE_INFINITY;
    for (const game of archive.kept.games()) oldestKept = Math.min(oldestKept, order.firstOf(game));
    const keptFrom = state.version >= SINCE.positions ? oldestMultipleAt(state) : before;
    const count = countWhile(archive.segments.length, (place) => {
      const { at, bets } = archive.segment(place + 1);
      return at < Math.min(before, keptFrom) && bets < oldestKept;
    });
    if (count <= archive.forgotten) return 0;
    const after = { segments: count, until: archive.segment(count).at };
    state.note(type, { actor, reason, before: { segments: archive.forgotten }, after });
    archive.forgotten = count;
    state.files.clear();
    return 1;
  },

  answer: changedOrNot,
};

/** A multiple that is not final keeps its receipt, its ledger rows and its games. All are in segments from this time on. */
function oldestMultipleAt({ multiples, at }: BookState): number {
  for (const [, row] of multiples.entries()) if (isChangeable(row, at)) return row.numbers[HEAD.placedAt]!;
  return at;
}
