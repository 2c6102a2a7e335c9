// A workbook stores a merged cell only in its first row and column.
import { checkCells } from "@quorumbook/server-kit/text";
import { checkSize } from "../files/limits.ts";
import type { Row } from "../files/sheet-rows.ts";

/**
 * Repeats each merged cell in the rows that it spans. A row that is one wide cell is a heading, and is left out.
 *
 * @param rows those below the header
 * @param ranges such as `A2:A5`
 */
export function withMergedCells(rows: readonly Row[], ranges: readonly string[]) {
  const headings = new Set<number>();
  if (ranges.length === 0) return { rows, headings };
  const filled = rows.map(({ number, cells }) => ({ number, cells: [...cells] }));
  const placeOf = new Map(rows.map(({ number }, at) => [number, at]));
  const widths = rows.map(({ cells }) => cells.filter(Boolean).length);
  let [cellsSpent, characters] = [0, 0];
  for (const range of ranges) {
    const [, left, top, right, bottom] = /^([A-Z]+)(\d+):([A-Z]+)(\d+)$/.exec(range) ?? [];
    const [first = -1, column = -1] = [placeOf.get(Number(top)), columnOf(left)];
    const text = rows[first]?.cells[column];
    if (!text) continue;
    if (left !== right && widths[first] === 1) headings.add(Number(top));
    for (let at = first + 1; (filled[at]?.number ?? Infinity) <= Number(bottom); at++) {
      const cells = filled[at]?.cells ?? [];
      checkCells((cellsSpent += Math.max(1, column - cells.length)));
      checkSize((characters += text.length), "the workbook unpacks to");
      while (cells.length < column) cells.push("");
      cells[column] = text;
    }
  }
  return { rows: filled.filter(({ number }) => !headings.has(number)), headings };
}

/** `C7` is in column 2. */
export function columnOf(reference = ""): number | undefined {
  const [letters] = /^[A-Z]{1,3}/.exec(reference) ?? [];
  if (letters === undefined) return undefined;
  return letters.split("").reduce((sum, letter) => sum * 26 + Number.parseInt(letter, 36) - 9, 0) - 1;
}
