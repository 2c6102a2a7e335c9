// How a match ended, as `Bookmaker` is told it.

import type { FixtureView } from "../features/matches/views.ts";
import { wrong } from "../kernel/base/arguments.ts";
import { present } from "../kernel/base/present.ts";
import type { Facts } from "../kernel/base/refusal-details.ts";
import { SPORT } from "../markets/sport.ts";
import { isSame, quoted } from "./matches.ts";
import type { DetailedResult } from "./plain-values.ts";

type Told = {
  readonly [Field in Exclude<
    keyof DetailedResult,
    "match" | "reason" | "undoCorrection"
  >]: DetailedResult[Field];
};

export function finalFacts(
  fixture: FixtureView,
  { score, halfTime, scoreAfterOvertime, sets, winner }: Told,
): Facts {
  // In other sports, a level score says that it was a draw.
  const isDraw =
    SPORT[fixture.sport ?? "football"].score.decidedBy === "winner" && isSame(winner ?? "", "draw");
  return {
    state: "final",
    ...present("score", score),
    ...present("halfTime", halfTime),
    ...present("scoreAfterOvertime", scoreAfterOvertime),
    ...present("sets", sets),
    ...(isDraw ? { order: [[1, 2]] } : namedWinner("settle", fixture, winner)),
  };
}

export function namedWinner(
  method: string,
  { participants }: FixtureView,
  winner: string | undefined,
): Pick<Facts, "winner"> {
  if (winner === undefined) return {};
  const names = ["home", "away", ...participants];
  const at = names.findIndex((name) => isSame(name, winner));
  if (at < 0) throw wrong(`${method}: winner`, `one of ${quoted(names)}`, winner);
  return { winner: (at % 2) + 1 };
}
