// Results as they are typed, or saved in a table.
import { InvalidArgumentError } from "commander";
import type { Facts } from "@quorumbook/client";
import { InputError, readTable, readWhole, type TableRow } from "@quorumbook/server-kit";
import { readOrder, readScore, readState } from "./typed-values.ts";

const RESULT_COLUMNS = ["score", "homeGoals", "awayGoals", "halfTime", "order", "state"] as const;
/** Allowed so that people can tell the rows apart. They are not read. */
const LABEL_COLUMNS = ["competition", "name", "home", "away", "startsAt", "date"] as const;
type Row = TableRow<"ref" | (typeof RESULT_COLUMNS)[number]>;

export type TypedFacts = { readonly [Field in keyof Facts]?: Facts[Field] | undefined };

export interface Score {
  readonly ref: string;
  /** Undefined for a match that has no result yet. */
  readonly facts: Facts | undefined;
}

/** Without a state, a score or an order is final. Undefined if nothing was typed. */
export function factsOf({ state, score, halfTime, order }: TypedFacts): Facts | undefined {
  const typed = { ...(score && { score }), ...(halfTime && { halfTime }), ...(order && { order }) };
  if (state !== undefined) return { state, ...typed };
  if (score !== undefined || order !== undefined) return { state: "final", ...typed };
  return halfTime && { state: "halfTime", halfTime };
}

/** @throws InputError that names row and column */
export async function readScores(text: string): Promise<Score[]> {
  const { rows } = await readTable(text, {
    required: ["ref"],
    optional: [...RESULT_COLUMNS, ...LABEL_COLUMNS],
  });
  const rowOfRef = new Map<string, number>();
  return rows.map((row) => {
    const { ref } = row.cells;
    const place = { row: row.row, column: "ref" };
    if (ref === "") throw new InputError("a value is required", place);
    if (rowOfRef.has(ref)) throw new InputError(`"${ref}" is also in row ${rowOfRef.get(ref)}`, place);
    rowOfRef.set(ref, row.row);
    const facts = factsOf({
      state: readCell(row, "state", readState),
      score: scoreOf(row),
      halfTime: readCell(row, "halfTime", readScore),
      order: readCell(row, "order", readOrder),
    });
    return { ref, facts };
  });
}

function scoreOf(row: Row): number[] | undefined {
  const score = readCell(row, "score", readScore);
  const home = readCell(row, "homeGoals", readGoals);
  const away = readCell(row, "awayGoals", readGoals);
  if (home === undefined && away === undefined) return score;
  if (home !== undefined && away !== undefined && score === undefined) return [home, away];
  throw new InputError("give either score, or both homeGoals and awayGoals", { row: row.row });
}

function readGoals(text: string): number {
  const goals = readWhole(text);
  if (goals === undefined || goals < 0) throw new InvalidArgumentError("Must be a whole number from 0.");
  return goals;
}

function readCell<Value>(
  { row, cells }: Row,
  column: keyof Row["cells"],
  read: (text: string) => Value,
): Value | undefined {
  try {
    return cells[column] === "" ? undefined : read(cells[column]);
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    throw new InputError(`cannot read "${cells[column]}". ${error.message}`, { row, column });
  }
}
