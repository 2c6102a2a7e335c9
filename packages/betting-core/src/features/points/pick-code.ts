// A pick as one number, which is how the book stores it. An empty pick is 0.

import { present } from "../../kernel/base/present.ts";
import type { Contest } from "./contest.ts";
import type { MatchPick } from "./points.ts";

/** A side's score is below this. */
const SCORES = 1_000;
/** Nobody, the home side or the away side. */
const THROUGH = 3;

export function codeOf({ winner = -1, score, through = 0 }: MatchPick): number {
  return (1 + (score === undefined ? winner : score[0] * SCORES + score[1])) * THROUGH + through;
}

export function pickOf({ asks }: Contest, code: number): MatchPick {
  const through = present("through", code % THROUGH || undefined);
  const main = Math.floor(code / THROUGH) - 1;
  if (main < 0) return through;
  if (asks === "winner") return { winner: main, ...through };
  return { score: [Math.floor(main / SCORES), main % SCORES], ...through };
}
