// The golden files of a checkout: examples of each format, which a later program must still read.

import { createHash } from "node:crypto";
import { globSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

/** @returns the hash of each file, by its path */
export function goldenFiles(checkout: string): Record<string, string> {
  const paths = globSync(["packages/*/test/**/golden/**", "packages/*/test/**/golden.json"], {
    cwd: checkout,
  })
    .filter((path) => !path.endsWith(".ts") && statSync(join(checkout, path)).isFile())
    .sort();
  const hashOf = (path: string): string =>
    createHash("sha256")
      .update(readFileSync(join(checkout, path)))
      .digest("hex");
  return Object.fromEntries(paths.map((path) => [path, hashOf(path)]));
}
