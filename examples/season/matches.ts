// The matches of the two files in this folder. README.md describes their columns.
import { readFileSync } from "node:fs";

/** A played match. */
export interface Match {
  /** `YYYY-MM-DD`. */
  readonly date: string;
  readonly home: string;
  readonly away: string;
  readonly score: readonly [number, number];
  /** Opening chances of home win, draw and away win, in basis points that sum to 10 000. */
  readonly prior: readonly [number, number, number];
  /** opt1 for a home win, opt2 for a draw, opt3 for an away win. */
  readonly winner: "opt1" | "opt2" | "opt3";
}

export function seasonMatches(): Match[] {
  const priors = rowsOf("premier-league-2023-24-prior.csv");
  return rowsOf("premier-league-2023-24.csv").map(([date = "", home = "", away = "", ...goals], at) => {
    const score = [Number(goals[0]), Number(goals[1])] as const;
    const chance = (column: number) => Number(priors[at]?.[column]);
    const winner = score[0] === score[1] ? "opt2" : score[0] > score[1] ? "opt1" : "opt3";
    return { date, home, away, score, prior: [chance(3), chance(4), chance(5)], winner };
  });
}

/** Both files list the matches in the same order, and no cell has a comma. */
function rowsOf(file: string): string[][] {
  const lines = readFileSync(new URL(file, import.meta.url), "utf8")
    .trim()
    .split(/\r?\n/);
  return lines.slice(1).map((line) => line.split(","));
}
