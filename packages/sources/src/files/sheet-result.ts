import { readWhole } from "@quorumbook/server-kit/text";
import type { Result, Score } from "../match.ts";
import { nameKey } from "../text/names.ts";
import { readOrder, readScore, readState, resultOf } from "../text/results.ts";
import type { Column } from "./columns.ts";
import type { CellType, SheetRows } from "./sheet-rows.ts";
import { plainNumber } from "./spreadsheet-habits.ts";

const SCORE: CellType<Score | null> = {
  expected: "a score of regular time, such as 2-1",
  read: (text) => (/^(-|vs?\.?|NA)$/i.test(text) ? null : readScore(text)),
};
const GOALS: CellType<number | null> = {
  expected: "a whole number from 0",
  read(text) {
    const goals = text === "NA" ? null : readWhole(plainNumber(text));
    return goals === null || (goals !== undefined && goals >= 0 && goals <= 999) ? goals : undefined;
  },
};
const STATE = { expected: "a state such as final, halfTime, postponed or cancelled", read: readState };
const ORDER = { expected: "numbers or names with = for a tie, such as 3,1=5,2", read: readOrder };

/** Undefined for a match that has no result yet. @throws InputError */
export function resultOfRows(match: SheetRows, participants: readonly string[]): Result | undefined {
  // Some tables write "Postponed" where the score would be.
  const inPlaceOfScore = readState(match.text("score"));
  const state = match.optional("state", STATE) ?? inPlaceOfScore;
  if (state === "open") return undefined;
  const sides = participants.map(nameKey);
  return resultOf({
    state,
    score: inPlaceOfScore === undefined ? scoreOf(match, "score", "homeGoals", "awayGoals") : undefined,
    halfTime: scoreOf(match, "halfTime", "homeHalf", "awayHalf"),
    scoreAfterOvertime: match.optional("overtime", SCORE) ?? undefined,
    sets: match.optional("sets", SCORE) ?? undefined,
    order: match.optional("order", ORDER),
    winner:
      match.optional<1 | 2 | null>("winner", {
        expected: "1, 2, or the name of a side",
        read(text) {
          if (/^(1|h|home)$/i.test(text) || nameKey(text) === sides[0]) return 1;
          if (/^(2|a|away)$/i.test(text) || nameKey(text) === sides[1]) return 2;
          return /^(-|x|d|draw|tie)$/i.test(text) ? null : undefined;
        },
      }) ?? undefined,
  });
}

function scoreOf(match: SheetRows, both: Column, homeColumn: Column, awayColumn: Column): Score | undefined {
  const home = match.optional(homeColumn, GOALS) ?? undefined;
  const away = match.optional(awayColumn, GOALS) ?? undefined;
  if (home === undefined && away === undefined) return match.optional(both, SCORE) ?? undefined;
  if (home === undefined || away === undefined) {
    throw match.refusal(home === undefined ? homeColumn : awayColumn, "only the other side has goals");
  }
  // Next to the goals, a column "Result" often has H, D or A.
  if (/^[HDA1X2]?$/i.test(match.text(both)) || match.optional(both, SCORE)?.join() === `${home},${away}`)
    return [home, away];
  throw match.refusal(both, `"${match.text(both)}" differs from the goals, ${home}-${away}`);
}
