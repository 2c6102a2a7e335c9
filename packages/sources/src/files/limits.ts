import { InputError } from "@quorumbook/server-kit/text";

/** It holds for what a workbook unpacks to, too. */
export const FILE_BYTES_MAX = 20 * 1024 * 1024;
export const ROWS_MAX = 50_000;

export function checkSize(bytes: number, what = "the file has"): void {
  if (bytes > FILE_BYTES_MAX) throw new InputError(`${what} more than 20 MB. Split it into smaller files`);
}

export function checkRows(rows: number): void {
  if (rows > ROWS_MAX)
    throw new InputError("the file has more than 50 000 rows. Split it into smaller files");
}
