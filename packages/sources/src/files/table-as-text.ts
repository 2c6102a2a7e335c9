// A table that the book reads by itself, such as a provider's statement, goes there as CSV.
import { decodeText, InputError } from "@quorumbook/server-kit/text";
import { isWorkbook } from "./file-text.ts";
import { checkSize } from "./limits.ts";

/**
 * The text of a CSV file, or the first filled sheet of a workbook with its rows in their places. Banks export in many old
 * encodings. Ids and amounts are the same in all of them, so each is read as Windows-1252.
 *
 * @throws InputError
 */
export async function tableAsText(file: Uint8Array): Promise<string> {
  checkSize(file.length);
  if (isWorkbook(file)) return await sheetAsText(file);
  try {
    return decodeText(file);
  } catch (error) {
    if (file.includes(0)) throw error;
    return decodeText(new TextDecoder("windows-1252").decode(file));
  }
}

async function sheetAsText(file: Uint8Array): Promise<string> {
  const { gridOfWorkbook } = await import("../workbook/grid-of-workbook.ts");
  const { header, headerRow, rows } = gridOfWorkbook(file, {
    isHeader: () => true,
    refuse: () => new InputError("the workbook is empty"),
  });
  const lines: string[] = [];
  for (const { number, cells } of [{ number: headerRow, cells: header }, ...rows]) {
    // No sheet has more rows, so a larger number is damage.
    while (lines.length < Math.min(number, 2 ** 20) - 1) lines.push("");
    lines.push(csvLine(cells));
  }
  return `${lines.join("\n")}\n`;
}

export function csvLine(cells: readonly string[]): string {
  return cells.map((cell) => (/[",]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join();
}
