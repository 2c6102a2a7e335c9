// Reads a table whose columns are fixed, from CSV as spreadsheets and people save it.
import { inSlices } from "../in-slices.ts";
import { decodeText } from "./decode-text.ts";
import { findGrid, type FoundGrid } from "./find-grid.ts";
import { InputError } from "./input-error.ts";

export interface Columns<Name extends string> {
  /** The header must name these. */
  readonly required: readonly Name[];
  readonly optional?: readonly Name[];
  /** Other columns are refused by default, so that a misspelled optional column does not get lost. */
  readonly others?: "refuse" | "ignore";
}

export interface TableRow<Name extends string> {
  /** As a spreadsheet numbers it. */
  readonly row: number;
  /** After `cleanText`. Empty if the file lacks the column. */
  readonly cells: Readonly<Record<Name, string>>;
}

export interface Table<Name extends string> {
  readonly separator: string;
  /** The known columns that the header names. */
  readonly columns: readonly Name[];
  readonly rows: readonly TableRow<Name>[];
}

/**
 * Finds columns by name, whatever their order, case, blanks and underscores. Skips titles above the header, empty
 * rows and repeated headers. A long file does not block the event loop.
 *
 * @throws InputError that names the row and the cause
 */
export async function readTable<const Name extends string>(
  file: Uint8Array | string,
  columns: Columns<Name>,
): Promise<Table<Name>> {
  const names = [...columns.required, ...(columns.optional ?? [])];
  const { separator, rows: found = [] } = findTable(decodeText(file), names, columns.required);
  const [first, ...records] = await Array.fromAsync(inSlices(found));
  const { cells: header = [], number: headerRow = 1 } = first ?? {};
  const places = placeColumns(header, names, columns, headerRow);
  const rows: TableRow<Name>[] = [];
  for await (const { number: row, cells: record } of inSlices(records)) {
    const isHeader = header.every((title, place) => title === (record[place] ?? ""));
    if (isHeader || record.every((cell) => cell === "")) continue;
    refuseStrayCell(record, header, row);
    const cells = Object.fromEntries(names.map((name) => [name, record[places.get(name) ?? -1] ?? ""]));
    rows.push({ row, cells: cells as Record<Name, string> });
  }
  if (rows.length === 0) throw new InputError("the file has a header but no rows");
  return { separator, columns: [...places.keys()], rows };
}

/** `Starts at`, `starts_at` and `startsAt` are one name. */
function keyOf(title: string): string {
  return title.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "");
}

/** The header is the first row that names all required columns, or else the most known ones. */
function findTable(text: string, names: readonly string[], required: readonly string[]): FoundGrid {
  if (text.trim() === "") throw new InputError("the file is empty");
  const countIn = (cells: readonly string[], wanted: readonly string[]): number =>
    new Set(cells.map(keyOf)).intersection(new Set(wanted.map(keyOf))).size;
  let most = 0;
  const grid = findGrid(text, (cells) => {
    most = Math.max(most, countIn(cells, names));
    return countIn(cells, names) > 0 && countIn(cells, required) === required.length;
  });
  if (grid.rows !== undefined) return grid;
  if (most > 0) return findGrid(text, (cells) => countIn(cells, names) === most);
  throw new InputError(
    `the file has no header. Start it with the columns ${required.join(", ")}, separated by commas, semicolons or tabs`,
  );
}

function placeColumns<Name extends string>(
  header: readonly string[],
  names: readonly Name[],
  { required, others = "refuse" }: Columns<Name>,
  row: number,
): Map<Name, number> {
  const byKey = new Map(names.map((name) => [keyOf(name), name]));
  const places = new Map<Name, number>();
  for (const [place, title] of header.entries()) {
    const column = byKey.get(keyOf(title));
    if (column === undefined) continue;
    if (places.has(column)) throw new InputError("the header names this column twice", { row, column });
    places.set(column, place);
  }
  const missing = required.find((name) => !places.has(name));
  if (missing !== undefined) throw new InputError("the header lacks this column", { row, column: missing });
  const unknown = header.find((title) => title !== "" && !byKey.has(keyOf(title)));
  if (unknown !== undefined && others === "refuse") {
    throw new InputError(`unknown column. The columns are ${names.join(", ")}`, { row, column: unknown });
  }
  return places;
}

/** A value outside the named columns often means that the cells before it have shifted. */
function refuseStrayCell(record: readonly string[], header: readonly string[], row: number): void {
  const stray = record.find((cell, place) => cell !== "" && (header[place] ?? "") === "");
  if (stray === undefined) return;
  throw new InputError(
    `"${stray}" is in a column without a name. Put quotes around cells that contain the separator`,
    { row },
  );
}
