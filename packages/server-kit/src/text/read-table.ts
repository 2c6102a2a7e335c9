// Reads a table whose columns are fixed, from CSV as spreadsheets and people save it.
import { finished } from "node:stream/promises";
import { CsvError, parse } from "csv-parse";
import { inSlices } from "../in-slices.ts";
import { cleanText } from "./clean-text.ts";
import { decodeText } from "./decode-text.ts";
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
  /** After {@link cleanText}. Empty if the file lacks the column. */
  readonly cells: Readonly<Record<Name, string>>;
}

export interface Table<Name extends string> {
  readonly separator: string;
  /** The known columns that the header names. */
  readonly columns: readonly Name[];
  readonly rows: readonly TableRow<Name>[];
}

/** The header must be among the first lines, after any titles. */
const HEADER_WITHIN_LINES = 50;
/** The parser needs a few milliseconds for this much, if all lines are short. */
const CHUNK_BYTES = 256;

/**
 * Finds columns by name, whatever their order, case, blanks and underscores. Skips titles above the header, empty
 * rows and repeated headers. The separator is the first comma, semicolon or tab of the header. A long file does not
 * block the event loop.
 *
 * @throws InputError that names the row and the cause
 */
export async function readTable<const Name extends string>(
  file: Uint8Array | string,
  columns: Columns<Name>,
): Promise<Table<Name>> {
  const names = [...columns.required, ...(columns.optional ?? [])];
  const lines = decodeText(file).split("\n");
  const headerRow = findHeader(lines, names, columns.required);
  const separator = /[,;\t]/.exec(lines[headerRow - 1] ?? "")?.[0] ?? ",";
  const records = await splitCells(lines.slice(headerRow - 1).join("\n"), separator, headerRow);
  const header = records.shift() ?? [];
  const places = placeColumns(header, names, columns, headerRow);
  const rows: TableRow<Name>[] = [];
  for await (const [at, record] of inSlices(records.entries())) {
    const row = headerRow + 1 + at;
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

/** The number of the first line that names all required columns, or else the most known ones. */
function findHeader(lines: readonly string[], names: readonly string[], required: readonly string[]): number {
  if (lines.every((line) => line.trim() === "")) throw new InputError("the file is empty");
  let best = { row: 0, known: 0 };
  for (const [at, line] of lines.slice(0, HEADER_WITHIN_LINES).entries()) {
    const titles = new Set(line.split(/[,;\t]/).map(keyOf));
    const isNamed = (name: string): boolean => titles.has(keyOf(name));
    const known = names.filter(isNamed).length;
    if (known > 0 && required.every(isNamed)) return at + 1;
    if (known > best.known) best = { row: at + 1, known };
  }
  if (best.known > 0) return best.row;
  throw new InputError(
    `the file has no header. Start it with the columns ${required.join(", ")}, separated by commas, semicolons or tabs`,
  );
}

async function splitCells(text: string, separator: string, firstRow: number): Promise<string[][]> {
  const lenient = { relax_column_count: true, relax_quotes: true, trim: separator !== "\t" };
  const parser = parse({ delimiter: separator, record_delimiter: "\n", ...lenient });
  const records: string[][] = [];
  parser.on("data", (record: string[]) => records.push(record.map(cleanText)));
  // A pipe would collect the chunks and parse many at once.
  const feed = async (): Promise<void> => {
    for await (const chunk of inSlices(chunksOf(Buffer.from(text)))) {
      await new Promise((parsed) => parser.write(chunk, parsed));
      if (parser.destroyed) return;
    }
    parser.end();
  };
  try {
    await Promise.all([finished(parser), feed()]);
    return records;
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const row = firstRow + Number(error["records"]);
    throw new InputError('a quoted cell does not end with a quote. Write a quote inside it as ""', { row });
  }
}

function* chunksOf(bytes: Buffer): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) yield bytes.subarray(at, at + CHUNK_BYTES);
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
