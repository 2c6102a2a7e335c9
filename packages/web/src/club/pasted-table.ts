// Reads a table of points that was copied from a spreadsheet, another game's page or a chat. It never guesses between columns.
import { InputError, readDecimal, readWhole, titleKey } from "@quorumbook/server-kit/text";
import { hasLetter, type Member, nameFinder, wordsOf } from "./member-names.ts";
import { type Cells, pastedCells, withoutUnit } from "./pasted-cells.ts";

export type PastedRow =
  | { readonly name: string; readonly userId: string; readonly points: number }
  | { readonly name: string; readonly fault: "noPoints" | "noColumn" | "unknown" | "unclear" | "twice" };

/** A column with numbers. */
export interface PastedColumn {
  readonly place: number;
  readonly title: string;
  readonly cells: Cells;
}

export interface PastedTable {
  readonly rows: readonly PastedRow[];
  readonly columns: readonly PastedColumn[];
  /** The place of the column that was read. It is undefined while a person must choose one. */
  readonly place: number | undefined;
  /** Why the text cannot be read at all. */
  readonly fault?: string;
}

const POINTS_TITLE =
  /^(total|gesamt)?(points?|pts?|score|punkte?|pkt|puntos?|punti)(total|totales|totali|gesamt)?$|^(totale?|gesamt|sum|summe)$/;

/** @param chosen the place of the column that a person has chosen */
export function readPastedTable(text: string, members: readonly Member[], chosen?: number): PastedTable {
  const findName = nameFinder(members);
  try {
    return tableOf(pastedCells(text, findName), (cell = "") => findName(wordsOf(cell)).members, chosen);
  } catch (error) {
    if (error instanceof InputError) return { rows: [], columns: [], place: undefined, fault: error.message };
    throw error;
  }
}

function tableOf(
  lines: readonly Cells[],
  membersIn: (cell?: string) => readonly Member[],
  chosen?: number,
): PastedTable {
  const isName = (cell: string): boolean => membersIn(cell).length > 0;
  const start = lines.findIndex(
    (cells) => cells.some(isName) || (cells.some(isNumber) && !cells.some(isPointsTitle)),
  );
  const body = start < 0 ? [] : lines.slice(start);
  const nameAt =
    body.find((cells) => cells.some(isName))?.findIndex(isName) ?? body[0]?.findIndex(hasLetter) ?? 0;
  const header = lines[start - 1] ?? [];
  const width = Math.max(0, ...body.map(({ length }) => length));
  const columns = Array.from({ length: width }, (_, place) => ({
    place,
    title: header[place] ?? "",
    cells: body.map((cells) => cells[place] ?? ""),
  })).filter(
    (column) =>
      column.place !== nameAt && column.cells.some(isNumber) && !(column.place < nameAt && isRank(column)),
  );
  // Under a header that lacks a cell, the titles may have shifted.
  const isShifted = header.filter(Boolean).length > 1 && columns.some(({ place }) => place >= header.length);
  const column =
    columns.find(({ place }) => place === chosen) ?? (isShifted ? undefined : pointsColumn(columns));
  const seen = new Set<Member>();
  const rows = body.map((cells, at): PastedRow => {
    const written = cells[nameAt] || cells.join(" ");
    const [member, rival] = membersIn(cells[nameAt]);
    if (member === undefined) return { name: written, fault: "unknown" };
    if (rival !== undefined) return { name: written, fault: "unclear" };
    const name = member.shownName ?? member.username;
    if (column === undefined && columns.length > 0) return { name, fault: "noColumn" };
    const points = pointsIn(column?.cells[at] ?? "");
    if (points === undefined) return { name, fault: "noPoints" };
    if (seen.has(member)) return { name, fault: "twice" };
    seen.add(member);
    return { name, userId: member.id, points };
  });
  return { rows, columns, place: column?.place };
}

/** The one column that the header calls points, or the only one of a table without a header. */
function pointsColumn(columns: readonly PastedColumn[]): PastedColumn | undefined {
  const fitting = columns.some(({ title }) => title !== "")
    ? columns.filter(({ title }) => isPointsTitle(title))
    : columns;
  return fitting.length === 1 ? fitting[0] : undefined;
}

/** Ranks have a sign, as in "3.", or count the rows. Members who are level share one. */
function isRank({ title, cells }: PastedColumn): boolean {
  const counts = (cell: string, at: number): boolean => cell === String(at + 1) || cell === cells[at - 1];
  return (
    !isPointsTitle(title) &&
    cells.every((cell, at) => /^(\D*|[#=]\d+|\d+[.)=])$/.test(cell) || counts(cell, at))
  );
}

function isPointsTitle(cell: string): boolean {
  return POINTS_TITLE.test(titleKey(cell));
}

function isNumber(cell: string): boolean {
  return /\p{Nd}/u.test(cell) && !hasLetter(withoutUnit(cell));
}

/** Points have at most one decimal, so "1,234" is none. */
function pointsIn(cell: string): number | undefined {
  const number = withoutUnit(cell);
  return /[.,]\d0?$/.test(number) ? readDecimal(number) : readWhole(number);
}
