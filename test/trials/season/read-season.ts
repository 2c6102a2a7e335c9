// Reads a season: one file of results and one of opening chances. examples/season/README.md describes the columns.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { InputError, readTable, readWhole, type TableRow } from "@quorumbook/server-kit";
import type { Match } from "../../../examples/season/matches.ts";

const FOLDER = join(import.meta.dirname, "../../../examples/season");

const MATCH_COLUMNS = ["date", "home", "away"] as const;
type Row<Column extends string = never> = TableRow<Column | (typeof MATCH_COLUMNS)[number]>;

/**
 * The matches in the order of the results. The chances may be in any order.
 *
 * @throws InputError that names the file, the row and the cause
 */
export async function readSeason(
  resultsFile = join(FOLDER, "premier-league-2023-24.csv"),
  priorsFile = join(FOLDER, "premier-league-2023-24-prior.csv"),
): Promise<Match[]> {
  const priors = await readByMatch(priorsFile, ["p_home_bp", "p_draw_bp", "p_away_bp"], readPrior);
  const matches = await readByMatch(resultsFile, ["home_goals", "away_goals"], (row, name): Match => {
    const { date, home, away } = row.cells;
    const advice = " Remove matches that were not played.";
    const score = [
      wholeCell(row, "home_goals", 0, 999, advice),
      wholeCell(row, "away_goals", 0, 999, advice),
    ] as const;
    const prior = priors.get(name);
    if (prior === undefined) throw new InputError(`${name} is missing in ${priorsFile}.`, row);
    const winner = score[0] === score[1] ? "opt2" : score[0] > score[1] ? "opt1" : "opt3";
    return { date, home, away, score, prior, winner };
  });
  return [...matches.values()];
}

async function readByMatch<const Column extends string, Value>(
  file: string,
  columns: readonly Column[],
  read: (row: Row<Column>, name: string) => Value,
): Promise<Map<string, Value>> {
  const values = new Map<string, Value>();
  try {
    const { rows } = await readTable(readFileSync(file), {
      required: [...MATCH_COLUMNS, ...columns],
      others: "ignore",
    });
    for (const row of rows) {
      const name = nameOf(row);
      if (values.has(name)) throw new InputError(`${name} is listed twice.`, row);
      values.set(name, read(row, name));
    }
  } catch (error) {
    throw error instanceof InputError ? new InputError(`${file}: ${error.message}`) : error;
  }
  return values;
}

function nameOf({ row, cells: { date, home, away } }: Row): string {
  if (new Date(date).toJSON() !== `${date}T00:00:00.000Z`) {
    throw new InputError(`must be a date such as 2023-08-11, not "${date}".`, { row, column: "date" });
  }
  if (home === "" || away === "" || home === away)
    throw new InputError("a match needs two different teams.", { row });
  return `${home} v ${away} on ${date}`;
}

function readPrior(row: Row<"p_home_bp" | "p_draw_bp" | "p_away_bp">): Match["prior"] {
  const chance = (side: "home" | "draw" | "away") => wholeCell(row, `p_${side}_bp`, 1, 9998);
  const prior = [chance("home"), chance("draw"), chance("away")] as const;
  if (prior[0] + prior[1] + prior[2] === 10_000) return prior;
  throw new InputError(`the chances ${prior.join(" + ")} must sum to 10000.`, row);
}

function wholeCell<Column extends string>(
  { row, cells }: TableRow<Column>,
  column: Column,
  least: number,
  most: number,
  advice = "",
): number {
  const value = readWhole(cells[column]);
  if (value !== undefined && value >= least && value <= most) return value;
  throw new InputError(`must be a whole number from ${least} to ${most}, not "${cells[column]}".${advice}`, {
    row,
    column,
  });
}
