import { stringify } from "#csv-stringify";

/**
 * Writes CSV (RFC 4180).
 *
 * @param separator makes it a file for a spreadsheet, with a byte-order mark and Windows's line ends
 */
export function csvText(rows: readonly (readonly string[])[], separator?: string): string {
  const options = separator && {
    bom: true,
    delimiter: separator,
    record_delimiter: "\r\n",
    quoted_match: /[;\r\n]/,
  };
  return stringify(rows as string[][], options || {});
}
