// The programs of a release, for tests of an upgrade. test/released/README.md says how they were made.
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { projectRoot } from "@quorumbook/system/command";

/** The release that tests compare with, upgrade from and roll back to. */
export const PREVIOUS_RELEASE = "2.0.0";

/**
 * Unpacks a release into a folder, with an empty page in place of its own.
 *
 * @returns the folder of `main.js`, `node.js`, `auth.js` and `gateway.js`
 */
export function unpackRelease(release: string, folder: string): string {
  const packed = readFileSync(join(projectRoot, "test/released", release, "programs.json.br"));
  const files = JSON.parse(brotliDecompressSync(packed).toString()) as Record<string, string>;
  const dist = join(folder, "dist");
  mkdirSync(join(dist, "web"), { recursive: true });
  for (const [name, code] of Object.entries(files)) writeFileSync(join(dist, name), code);
  writeFileSync(join(dist, "web/index.html"), "<!doctype html>");
  writeFileSync(
    join(folder, "package.json"),
    JSON.stringify({ name: "quorumbook", version: release, type: "module" }),
  );
  symlinkSync(join(projectRoot, "node_modules"), join(folder, "node_modules"));
  return dist;
}
