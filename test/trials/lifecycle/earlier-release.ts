import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CommandError, projectRoot } from "@quorumbook/system/command";

const PACKAGES = ["betting-core", "raft-store", "server-kit", "node-server"] as const;
const FOLDER = "packages/node-server/src/replication/book";
/** File, text and replacement. A book with rules and without a version opens at 2. */
const CHANGES = [
  ["book-versions.ts", /max: BOOK_VERSION\b/, "max: 2"],
  ["leader-duties.ts", /(?<= rules,\s+)version,/, ""],
] as const;

/**
 * Creates a mock earlier release: the same game node and dependencies, but it knows books only up to version 2.
 *
 * @param folder does not exist yet
 */
export function makeEarlierRelease(folder: string): void {
  for (const name of PACKAGES) {
    for (const part of ["package.json", "src"]) {
      cpSync(join(projectRoot, "packages", name, part), join(folder, "packages", name, part), {
        recursive: true,
      });
    }
  }
  cpSync(join(projectRoot, "package.json"), join(folder, "package.json"));
  for (const path of ["deploy", "packages/web"]) symlinkSync(join(projectRoot, path), join(folder, path));
  const ours = join(folder, "node_modules");
  const own = join(ours, "@quorumbook");
  mkdirSync(own, { recursive: true });
  for (const name of readdirSync(join(projectRoot, "node_modules"))) {
    if (name !== "@quorumbook") symlinkSync(join(projectRoot, "node_modules", name), join(ours, name));
  }
  for (const name of PACKAGES) symlinkSync(join(folder, "packages", name), join(own, name));
  for (const [name, text, replacement] of CHANGES) {
    const file = join(folder, FOLDER, name);
    const before = readFileSync(file, "utf8");
    if (!text.test(before)) throw new CommandError(`${FOLDER}/${name} has no ${text.source} to change`);
    writeFileSync(file, before.replace(text, replacement));
  }
}
