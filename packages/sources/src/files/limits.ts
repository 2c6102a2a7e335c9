// What a file may hold. Each limit is tested before the work that it bounds, so a refusal is quick.
import { CELLS_MAX, InputError } from "@quorumbook/server-kit/text";

/** It holds for what a workbook unpacks to, too. */
export const FILE_BYTES_MAX = 20 * 1024 * 1024;
const DEPTH_MAX = 64;

export function checkSize(bytes: number, what = "the file has"): void {
  if (bytes > FILE_BYTES_MAX) throw new InputError(`${what} more than 20 MB. Split it into smaller files`);
}

export function checkDepth(depth: number, what = "the file"): void {
  if (depth > DEPTH_MAX) throw new InputError(`${what} is nested more than ${DEPTH_MAX} levels deep`);
}

/** Measures JSON before a parser builds it. */
export function checkJson(text: string, what = "the file"): void {
  let depth = 0;
  let values = 0;
  let isQuoted = false;
  for (let at = 0; at < text.length; at++) {
    const sign = text[at];
    if (sign === '"') isQuoted = !isQuoted;
    else if (isQuoted) at += sign === "\\" ? 1 : 0;
    else if (sign === "}" || sign === "]") depth--;
    else if (sign === "," || sign === ":") values++;
    else if (sign === "{" || sign === "[") {
      checkDepth(++depth, what);
      values++;
    }
    if (values > CELLS_MAX) throw new InputError(`${what} has more than 2 million names and values`);
  }
}
