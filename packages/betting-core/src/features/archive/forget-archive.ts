// Gives up the oldest segments for good. Their hashes stay, and so do all balances and the keys of payments.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, reason, time } from "../../kernel/base/bytes/layout.ts";
import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { RUN_LEAVES } from "../../kernel/snapshot/history-table.ts";
import { DAY_MS } from "../limits/limit-windows.ts";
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
  subjects: "book",

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, before, reason } = command;
    const { archive, order } = state;
    if (before > state.at - AGE_MS_MIN) return invalid("before", "must be at least 365 days ago");
    if (trialAt !== undefined) return 0;
    // A game in memory needs the files of its kept bets once it is archived itself, so those segments must stay.
    let oldestKept = Number.POSITIVE_INFINITY;
    for (const game of archive.kept.games()) oldestKept = Math.min(oldestKept, order.firstOf(game));
    const kept = keptForMultiples(state);
    const count = countWhile(archive.segments.length, (place) => {
      const { at, bets, leaves } = archive.segment(place + 1);
      return at < Math.min(before, kept.at) && bets < oldestKept && bets + leaves <= kept.leaf;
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

/** A multiple that is not final keeps its ledger rows, its games and its receipt, which needs its whole run of leaves. */
function keptForMultiples({ multiples, version, at }: BookState): { at: number; leaf: number } {
  for (const [, row] of version >= SINCE.positions ? multiples.entries() : []) {
    if (!isChangeable(row, at)) continue;
    const leaf = row.numbers[HEAD.leaf]!;
    return { at: row.numbers[HEAD.placedAt]!, leaf: leaf - (leaf % RUN_LEAVES) };
  }
  return { at, leaf: Number.POSITIVE_INFINITY };
}
