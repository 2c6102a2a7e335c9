// A sample is some files that a release wrote, together with what that release showed of them.

import { lstatSync, mkdirSync, readdirSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";

export const DATA_FILE = "data.json.br";

/** A folder has only its mode. The zeros at a file's end are left out, because a log reserves its space. */
type Entry =
  { readonly mode: number } | { readonly mode: number; readonly size: number; readonly base64: string };

export interface Sample<Shown = unknown> {
  /** By their paths. A folder comes before its content. */
  readonly files: Readonly<Record<string, Entry>>;
  readonly shown: Shown;
}

/** By their kinds, which the README lists. */
export type Samples = Readonly<Record<string, Sample>>;

/** Takes the paths in a folder that match, without the programs' logs and sockets. */
export function sampleOf<Shown>(folder: string, wanted: RegExp, shown: Shown): Sample<Shown> {
  const files: Record<string, Entry> = {};
  for (const path of readdirSync(folder, { recursive: true, encoding: "utf8" }).sort()) {
    if (!wanted.test(path) || path.startsWith("data/logs")) continue;
    const stats = lstatSync(join(folder, path));
    const mode = stats.mode & 0o777;
    if (stats.isDirectory()) files[path] = { mode };
    if (!stats.isFile()) continue;
    const bytes = readFileSync(join(folder, path));
    const end = bytes.findLastIndex((byte) => byte !== 0) + 1;
    files[path] = { mode, size: bytes.length, base64: bytes.toString("base64", 0, end) };
  }
  return { files, shown };
}

export function unpackSample({ files }: Sample, folder: string): void {
  for (const [path, entry] of Object.entries(files)) {
    const target = join(folder, path);
    if ("size" in entry) {
      writeFileSync(target, entry.base64, { encoding: "base64", mode: entry.mode });
      truncateSync(target, entry.size);
    } else mkdirSync(target, { mode: entry.mode });
  }
}
