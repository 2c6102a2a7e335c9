// The one reader of CSV. It finds the table in a file, below any titles, and its separator.
import { CsvError, parse } from "#csv";
import { cleanText } from "./clean-text.ts";
import { filledLines } from "./filled-lines.ts";
import { checkCells, checkRows, COLUMNS_MAX, HEADER_WITHIN_ROWS } from "./grid-limits.ts";
import { InputError } from "./input-error.ts";

export interface GridRow {
  /** As a spreadsheet numbers it. */
  readonly number: number;
  readonly cells: readonly string[];
}

export interface FoundGrid {
  readonly separator: string;
  /** The filled rows above the header. In a file without a header, these are its first rows. */
  readonly above: readonly GridRow[];
  /** The header and the filled rows below it. They are split on demand, so that a server can pause between them. */
  readonly rows: Iterable<GridRow> | undefined;
}

type Line = { readonly number: number; readonly text: string };

const LINE_LENGTH_MAX = 100_000;
const SEPARATORS = [",", ";", "\t", "|"];
/** A spreadsheet pads each line up to its furthest cell. Fewer separators may end a line of a quoted cell. */
const PADDING_MIN = 8;
/** The parser needs a few milliseconds for so many lines. */
const PIECE_LINES = 64;

/** @throws InputError, also while the rows are read */
export function findGrid(
  text: string,
  isHeader: (cells: readonly string[], separator: string) => boolean,
): FoundGrid {
  const lines: Line[] = [];
  for (const line of filledLines(text)) {
    checkRows(lines.push(line) - HEADER_WITHIN_ROWS);
    if (line.text.length > LINE_LENGTH_MAX)
      throw new InputError("the row has more than 100 000 characters", { row: line.number });
  }
  const top = lines.slice(0, HEADER_WITHIN_ROWS);
  const rowsOf = (some: readonly Line[], separator: string): GridRow[] =>
    some.map((line) => ({ number: line.number, cells: split(line, separator) }));
  for (const [at, line] of top.entries()) {
    const separator = SEPARATORS.find((one) => line.text.includes(one) && isHeader(split(line, one), one));
    if (separator === undefined) continue;
    checkRows(lines.length - at - 1);
    const above = rowsOf(top.slice(0, at), separator);
    return { separator, above, rows: splitCells(lines.slice(at), separator) };
  }
  const cellsBy = (separator: string) => top.flatMap((line) => split(line, separator)).length;
  const [separator = ","] = SEPARATORS.toSorted((a, b) => cellsBy(b) - cellsBy(a));
  return { separator, above: rowsOf(top, separator), rows: undefined };
}

/** Where no header is known, the first full row is most likely one. @returns its place, or -1 if no row has two cells */
export function likelyHeader(top: readonly GridRow[]): number {
  const widths = top.map(({ cells }) => cells.filter(Boolean).length);
  const widest = Math.max(0, ...widths);
  return widths.findIndex((width) => width > Math.max(1, widest / 2));
}

/** Splits one line on trial. A line whose quotes do not close is split as if they were letters. */
function split({ text }: Line, separator: string): string[] {
  const start = text.split(separator, COLUMNS_MAX).join(separator);
  try {
    return recordsOf(start, separator)[0]?.map(cleanText) ?? [];
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    return start.split(separator).map((cell) => cleanText(cell).replace(/^"(.*)"$/, "$1"));
  }
}

function recordsOf(text: string, delimiter: string): string[][] {
  const lenient = { relax_column_count: true, relax_quotes: true, trim: delimiter !== "\t" };
  return parse(text, { delimiter, record_delimiter: "\n", ...lenient });
}

function* splitCells(lines: readonly Line[], delimiter: string): Generator<GridRow> {
  let cells = 0;
  const texts = lines.map(({ text }, at) => {
    let end = text.length;
    while (text[end - 1] === delimiter) end--;
    const kept = at > 0 && text.length - end >= PADDING_MIN ? text.slice(0, end) : text;
    checkCells((cells += kept.split(delimiter).length));
    return kept;
  });
  // A quoted cell may have several lines, which a spreadsheet counts as one row.
  let [done, inCells] = [0, 0];
  const numberOf = (record: number): number => (lines[record + inCells]?.number ?? 0) - inCells;
  for (let from = 0, size = PIECE_LINES; from < texts.length;) {
    let records: string[][];
    try {
      records = recordsOf(texts.slice(from, from + size).join("\n"), delimiter);
    } catch (error) {
      if (!(error instanceof CsvError)) throw error;
      const row = numberOf(done + Number(error["records"]));
      if (error.code !== "CSV_QUOTE_NOT_CLOSED" || from + size >= texts.length)
        throw new InputError('a quoted cell does not end with a quote. Write a quote inside it as ""', {
          row,
        });
      // The piece ends inside a quoted cell.
      size *= 2;
      continue;
    }
    for (const record of records) {
      const number = numberOf(done++);
      for (const cell of record) if (cell.includes("\n")) inCells += cell.split("\n").length - 1;
      yield { number, cells: record.map((cell) => (/^[!-~]*$/.test(cell) ? cell : cleanText(cell))) };
    }
    [from, size] = [from + size, PIECE_LINES];
  }
}
