// Copies of the accounts and their changes are gzipped JSON, with one value a line.
import { createGunzip } from "node:zlib";
import { through } from "./through.ts";

export type Row = readonly (string | number | null)[];

export type Line =
  /** It has all changes up to this batch of the journal. Copies of releases up to 0.3.0 name none. */
  | {
      readonly format: number;
      readonly at: number;
      readonly upTo?: number | undefined;
      /** Who could open an account. Copies of releases up to 1.1.0 do not say. */
      readonly registration?: string | undefined;
    }
  | { readonly file: string; readonly base64: string }
  | { readonly table: string; readonly columns: readonly string[] }
  | Row;

export const COPY_FORMAT = 1;
export const CHANGES_FORMAT = 1;

export function textOf(values: readonly object[]): string {
  return values.map((value) => `${JSON.stringify(value)}\n`).join("");
}

export async function* linesOf<Value>(copy: AsyncIterable<Uint8Array>): AsyncGenerator<Value> {
  const decoder = new TextDecoder();
  let rest = "";
  for await (const chunk of through(copy, createGunzip())) {
    const lines = (rest + decoder.decode(chunk, { stream: true })).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) yield JSON.parse(line) as Value;
  }
}
