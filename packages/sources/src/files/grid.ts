// The filled rows of a table, from CSV, from JSON or from a workbook.
import {
  checkCells,
  checkRows,
  cleanText,
  COLUMNS_MAX,
  findGrid,
  HEADER_WITHIN_ROWS,
  InputError,
  likelyHeader,
} from "@quorumbook/server-kit/text";
import type { FormOptions } from "../file-form.ts";
import { hasDate, isHeader, layoutOf, withoutSides } from "./header.ts";
import type { Row } from "./sheet-rows.ts";
import { unknownFile } from "./unknown-file.ts";

export interface Grid {
  readonly header: readonly string[];
  /** As a spreadsheet numbers it. */
  readonly headerRow: number;
  /** The rows below the header. Empty ones may be left out. */
  readonly rows: readonly Row[];
  /** Of CSV. With a comma, `1,95` is no number. */
  readonly separator?: string | undefined;
  readonly notes?: readonly string[];
}

/** @throws InputError */
export function gridOfText(text: string, options: FormOptions): Grid {
  const { separator, above, rows } = findGrid(text, (cells) => isHeader(cells, options));
  if (rows === undefined) throw withoutHeader(above, options);
  return { ...gridOfRows([...rows]), separator };
}

/** A list of flat objects is a table too. Undefined if its fields could not name two sides. @throws InputError */
export function gridOfObjects(items: readonly unknown[], options: FormOptions): Grid | undefined {
  checkRows(items.length);
  const header = Object.keys(items[0] ?? {}).slice(0, COLUMNS_MAX);
  checkCells(items.length * header.length);
  const rows = items.map((item, at) => ({
    number: at + 1,
    cells: header.map((field) => textOfValue((item as Record<string, unknown> | null)?.[field])),
  }));
  if (isHeader(header, options)) return { header, headerRow: 0, rows };
  if (rows.length < 2 || widthOf(rows[0]) < 3) return undefined;
  throw withoutHeader([{ number: 0, cells: header }, ...rows.slice(0, HEADER_WITHIN_ROWS)], options);
}

/** @param rows the header, and all below it */
export function gridOfRows([header, ...rows]: readonly Row[]): Grid {
  return { header: header?.cells.slice(0, COLUMNS_MAX) ?? [], headerRow: header?.number ?? 1, rows };
}

/** The refusal of a table in whose first rows no header was found. */
export function withoutHeader(top: readonly Row[], options: FormOptions): InputError {
  const at = likelyHeader(top);
  if (at < 0) return unknownFile("text without columns");
  const grid = gridOfRows(top.slice(at));
  if (hasDate(grid.header))
    return new InputError("this is a table without a header. Add a first row such as date,time,home,away");
  return withoutSides(grid.header, layoutOf(grid, options).form);
}

export function textOfValue(value: unknown): string {
  if (typeof value === "number") return String(Number(value.toPrecision(15)));
  return typeof value === "string" || typeof value === "boolean" ? cleanText(String(value)) : "";
}

function widthOf(row: Row | undefined): number {
  return row?.cells.filter(Boolean).length ?? 0;
}
