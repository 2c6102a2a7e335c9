// The matches of the two files in this folder. README.md describes their columns.
import { readFileSync } from "node:fs";
import { join } from "node:path";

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

/**
 * @param folder has the two files
 * @throws Error that names the file and the line of a row that cannot be read
 */
export function seasonMatches(folder: string = import.meta.dirname): Match[] {
  const priors = rowsOf(join(folder, "premier-league-2023-24-prior.csv"), 3);
  return rowsOf(join(folder, "premier-league-2023-24.csv"), 2).map(({ where, match, numbers }, at) => {
    const [date = "", home = "", away = ""] = match;
    if (priors[at]?.match.join() !== match.join())
      throw new Error(
        `${where}: the file of chances must have ${home} v ${away} on ${date} in the same line.`,
      );
    const score = numbers as [number, number];
    const prior = priors[at].numbers as [number, number, number];
    if (prior[0] + prior[1] + prior[2] !== 10_000)
      throw new Error(`${priors[at].where}: the chances must sum to 10000.`);
    const winner = score[0] === score[1] ? "opt2" : score[0] > score[1] ? "opt1" : "opt3";
    return { date, home, away, score, prior, winner };
  });
}

/** A row has a date, two teams, and so many whole numbers. No cell has a comma. */
function rowsOf(file: string, count: number): { where: string; match: string[]; numbers: number[] }[] {
  const lines = readFileSync(file, "utf8").trim().split(/\r?\n/);
  return lines.slice(1).map((line, at) => {
    const where = `${file}, line ${at + 2}`;
    const cells = line.split(",");
    const numbers = cells.slice(3);
    if (numbers.length !== count || !numbers.every((cell) => /^\d+$/.test(cell)))
      throw new Error(`${where}: must end with ${count} whole numbers, not "${numbers.join()}".`);
    return { where, match: cells.slice(0, 3), numbers: numbers.map(Number) };
  });
}
