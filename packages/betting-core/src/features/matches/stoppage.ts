// A penalty or a video review. Spectators know of it long before the score changes, so the match stops meanwhile.

import { present } from "../../kernel/base/present.ts";
import type { UserId } from "../../kernel/base/units.ts";
import type { LiveScore } from "../../markets/live-score.ts";
import type { LiveRecord } from "../fixtures/fixtures-table.ts";

type Stoppage = Pick<LiveRecord, "stoppage" | "stoppedByKeyOf">;

/**
 * The stoppage after a report. A slower source has not seen the penalty yet, so a key ends only a stoppage of its own.
 * A person can end any, because its sender may have fallen silent.
 *
 * @param keyOf the owner of the key that has sent the report, unless a person has
 * @param keepsReview a new score does not end a person's review, because a feed's goal may be the one under review
 */
export function stoppageAfter(
  before: LiveRecord | undefined,
  { phase, score, stoppage }: LiveScore,
  keyOf: UserId | undefined,
  keepsReview: boolean,
): Stoppage {
  if (phase === "ended") return {};
  const outlastsGoal = keepsReview && before?.stoppage === "review" && before.stoppedByKeyOf === undefined;
  const lasts = before?.stoppage !== undefined && (outlastsGoal || before.score.join() === score.join());
  const mayChangeIt = keyOf === undefined || keyOf === before?.stoppedByKeyOf;
  if (lasts && (stoppage === undefined || !mayChangeIt))
    return { stoppage: before.stoppage, ...present("stoppedByKeyOf", before.stoppedByKeyOf) };
  if (stoppage === undefined || stoppage === "none") return {};
  return { stoppage, ...present("stoppedByKeyOf", keyOf) };
}
