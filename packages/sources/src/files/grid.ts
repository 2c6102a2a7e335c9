// The cells of a table, from CSV or from a workbook.
import { cleanText, InputError } from "@quorumbook/server-kit/text";
import { CsvError, parse } from "#csv";
import { isHeader } from "./columns.ts";
import { checkRows, checkSize } from "./limits.ts";
import { unknownFile } from "./unknown-file.ts";

export interface Grid {
  readonly header: readonly string[];
  /** As a spreadsheet numbers it. */
  readonly headerRow: number;
  /** All rows below the header, also empty ones. */
  readonly rows: readonly (readonly string[])[];
  /** Of CSV. With a comma, `1,95` is no number. */
  readonly separator?: string;
}

/** The header must be among the first lines, after any titles. */
const HEADER_WITHIN_LINES = 50;
const SEPARATORS = [",", ";", "\t", "|"];

/** @throws InputError */
export function gridOfText(text: string): Grid {
  const lines = text.split("\n");
  checkRows(lines.filter((line) => /[^\s,;]/.test(line)).length - HEADER_WITHIN_LINES);
  for (const [at, line] of lines.slice(0, HEADER_WITHIN_LINES).entries()) {
    const separator = SEPARATORS.find((one) => line.includes(one) && isHeader(line.split(one, 1000)));
    if (separator === undefined) continue;
    const [header = [], ...rows] = splitCells(lines.slice(at).join("\n"), separator, at + 1);
    return { header, headerRow: at + 1, rows, separator };
  }
  const first = lines.find((line) => line.trim() !== "") ?? "";
  const separator = SEPARATORS.find((one) => first.includes(one));
  throw unknownFile(separator === undefined ? "text without columns" : tableWith(first.split(separator, 9)));
}

/** The first sheet that has the header of matches. @throws InputError */
export async function gridOfWorkbook(bytes: Uint8Array): Promise<Grid> {
  const sheets = await readSheets(bytes);
  for (const sheet of sheets) {
    const at = sheet.slice(0, HEADER_WITHIN_LINES).findIndex((row) => isHeader(row.map(textOfCell)));
    if (at < 0) continue;
    checkRows(sheet.filter((row) => row.some((cell) => cell !== null)).length - HEADER_WITHIN_LINES);
    const [header = [], ...rows] = sheet.slice(at).map((row) => row.map(textOfCell));
    return { header, headerRow: at + 1, rows };
  }
  throw unknownFile(tableWith(sheets[0]?.[0]?.map(textOfCell) ?? []));
}

/** A list of flat objects is a table too. */
export function gridOfObjects(items: readonly unknown[]): Grid | undefined {
  const header = Object.keys(items[0] ?? {});
  const cellsOf = (item: unknown) =>
    header.map((field) => textOfCell((item as Record<string, unknown> | null)?.[field]));
  return isHeader(header) ? { header, headerRow: 0, rows: items.map(cellsOf) } : undefined;
}

function tableWith(titles: readonly string[]): string {
  const shown = titles.slice(0, 8).map((title) => cleanText(title).slice(0, 30));
  return `a table whose columns (${shown.join(", ")}${titles.length > 8 ? ", …" : ""}) do not name both sides of a match`;
}

function splitCells(text: string, delimiter: string, firstRow: number): string[][] {
  const lenient = { relax_column_count: true, relax_quotes: true, trim: delimiter !== "\t" };
  try {
    const records = parse(text.trimEnd(), { delimiter, record_delimiter: "\n", ...lenient });
    return records.map((record) => record.map((cell) => (/^[!-~]*$/.test(cell) ? cell : cleanText(cell))));
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const row = firstRow + Number(error["records"]);
    throw new InputError('a quoted cell does not end with a quote. Write a quote inside it as ""', { row });
  }
}

async function readSheets(bytes: Uint8Array): Promise<unknown[][][]> {
  const [{ unzipSync, zipSync }, { default: readWorkbook }] = await Promise.all([
    import("fflate"),
    import("read-excel-file/universal"),
  ]);
  try {
    let unpacked = 0;
    let isWorkbook = false;
    // The directory of the archive gives the sizes, so nothing is unpacked yet.
    unzipSync(bytes, {
      filter({ name, originalSize }) {
        unpacked += originalSize;
        isWorkbook ||= name === "xl/workbook.xml";
        return false;
      },
    });
    if (!isWorkbook) throw unknownFile("a zip archive, but not an .xlsx workbook");
    checkSize(unpacked, "the workbook unpacks to");
    // The library would unpack large parts in a worker, which the page's content policy forbids.
    const stored = zipSync(unzipSync(bytes), { level: 0 });
    return (await readWorkbook(new Uint8Array(stored).buffer)).map(({ data }) => data);
  } catch (error) {
    if (error instanceof InputError) throw error;
    throw new InputError("the workbook is damaged. Open it in a spreadsheet, and save it again");
  }
}

/** A workbook's dates have no zone, and a time of day alone lies on its day 0. */
function textOfCell(cell: unknown): string {
  if (cell instanceof Date) {
    const text = new Date(Math.round(cell.getTime() / 1000) * 1000).toJSON() ?? "";
    const [day, time] = [text.slice(0, 10), text.slice(11, 19)];
    if (day < "1905") return time;
    return time === "00:00:00" ? day : `${day} ${time}`;
  }
  if (typeof cell === "number") return String(Number(cell.toPrecision(15)));
  return typeof cell === "string" || typeof cell === "boolean" ? cleanText(String(cell)) : "";
}
