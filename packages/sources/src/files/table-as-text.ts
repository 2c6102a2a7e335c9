// A table that the book reads by itself, such as a provider's statement, goes there as CSV.
import { csvText, decodeText, EncodingError, InputError } from "@quorumbook/server-kit/text";
import { isWorkbook, startOf, unfolded } from "./file-text.ts";
import { checkSize } from "./limits.ts";

const XML_ENCODING = /^<\?xml [^>]*encoding=["']([\w-]+)["']/;

/**
 * The text of a CSV or XML file, or the first filled sheet of a workbook with its rows in their places.
 *
 * @param encoding by default the one that an XML declaration names, or else UTF-8
 * @throws InputError
 */
export async function tableAsText(file: Uint8Array, encoding?: string): Promise<string> {
  checkSize(file.length);
  if (isWorkbook(file)) return await sheetAsText(file);
  // A declaration that can be read as ASCII is not in UTF-16, whatever it says.
  const declared = XML_ENCODING.exec(startOf(file))?.[1]?.replace(/^utf-?(8|16)$/i, "utf-8");
  try {
    // Ratings may come from a calendar's results.
    return decodeText(unfolded(file), encoding ?? declared);
  } catch (error) {
    // Without a name, the file's wrong declaration would count.
    const isMisdeclared =
      error instanceof EncodingError && error.remedy === "dropName" && (declared ?? "utf-8") !== "utf-8";
    throw isMisdeclared ? new EncodingError(error.reason, "nameUtf8") : error;
  }
}

async function sheetAsText(file: Uint8Array): Promise<string> {
  const { gridOfWorkbook } = await import("../workbook/grid-of-workbook.ts");
  const { header, headerRow, rows } = gridOfWorkbook(file, {
    isHeader: () => true,
    refuse: () => new InputError("the workbook is empty"),
  });
  const lines: (readonly string[])[] = [];
  for (const { number, cells } of [{ number: headerRow, cells: header }, ...rows]) {
    // No sheet has more rows, so a larger number is damage.
    while (lines.length < Math.min(number, 2 ** 20) - 1) lines.push([]);
    lines.push(cells);
  }
  return csvText(lines);
}
