// Grades that an admin gives. Only those pass under which the house cannot lose more than the margin.

import type { FieldFault } from "../base/rejected.ts";
import { OUTCOMES_MAX } from "../base/units.ts";
import { type Grade, partOf, readGrade } from "./grade.ts";

/** The grades, with parts in lowest terms, or why they are refused. `withdrawn` has one entry for each outcome. */
export function readHandGrades(
  texts: readonly string[],
  places: number,
  withdrawn: readonly boolean[],
): Grade[] | FieldFault {
  if (texts.length !== withdrawn.length) {
    return fault(`Give one grade for each of the ${withdrawn.length} outcomes, not ${texts.length}.`);
  }
  const grades: Grade[] = [];
  for (const [position, text] of texts.entries()) {
    const grade = readGrade(text);
    if (grade === undefined) {
      return fault(
        `Grade ${position + 1} must be won, lost, void, halfWon, halfLost, or a part such as 1/3 with a denominator up to ${OUTCOMES_MAX}.`,
      );
    }
    if (withdrawn[position] === true && grade !== "void") {
      return fault(`Outcome ${position + 1} was withdrawn, so its grade must be void.`);
    }
    grades.push(grade);
  }
  const counting = grades.filter((_, position) => withdrawn[position] !== true);
  return mixtureFault(counting, places) ?? grades;
}

function mixtureFault(grades: readonly Grade[], places: number): FieldFault | undefined {
  const count = (wanted: Grade): number => grades.filter((grade) => grade === wanted).length;
  if (count("void") > 0) {
    return count("void") === grades.length
      ? undefined
      : fault("Either all outcomes are void, or only withdrawn ones.");
  }
  const halves = count("halfWon") + count("halfLost");
  if (halves > 0) {
    if (halves === grades.length && count("halfWon") === places) return undefined;
    return fault(`With halves, exactly ${places} must be halfWon and all others halfLost.`);
  }
  const parts = grades.filter((grade) => partOf(grade) !== undefined);
  if (new Set(parts).size > 1) return fault(`All parts must be the same, not ${parts.join(", ")}.`);
  const [numerator, denominator] = partOf(parts[0] ?? "") ?? [0, 1];
  if (parts.length * numerator <= (places - count("won")) * denominator) return undefined;
  return fault(`The grades must sum to at most ${places}, the number of places.`);
}

function fault(message: string): FieldFault {
  return { path: "grades", message };
}
