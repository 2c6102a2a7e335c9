// The patterns of grades that a score can give.

import type { Grade } from "../kernel/settlement/grade.ts";

/** The grades of two opposite outcomes, of which the first is ahead by so many goals. */
export function gradeLead(goals: number): Grade[] {
  return [gradeAhead(goals), gradeAhead(-goals)];
}

function gradeAhead(goals: number): Grade {
  if (goals === 0) return "void";
  if (goals > 0) return goals === 0.25 ? "halfWon" : "won";
  return goals === -0.25 ? "halfLost" : "lost";
}

/** 0 for a home win, 1 for a draw, 2 for an away win. */
export function resultPosition(lead: number): number {
  return 1 - Math.sign(lead);
}

export function oneWinner(outcomes: number, position: number): Grade[] {
  const grades = allGraded(outcomes, "lost");
  grades[position] = "won";
  return grades;
}

/**
 * Gives all outcomes one grade. It uses a loop, because the model grades thousands of scores a match and `Array.from`
 * takes several times as long.
 */
export function allGraded(outcomes: number, grade: Grade): Grade[] {
  const grades: Grade[] = [];
  for (let left = outcomes; left > 0; left--) grades.push(grade);
  return grades;
}
