import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CommandError, projectRoot } from "@quorumbook/system/command";

const PACKAGES = ["betting-core", "raft-store", "server-kit", "node-server"] as const;
const VERSIONS = "packages/node-server/src/replication/book/book-versions.ts";

/**
 * Creates a mock next release: the same game node and dependencies, with support for one more book version.
 *
 * @param folder does not exist yet
 */
export function makeNextRelease(folder: string): void {
  for (const name of PACKAGES) {
    for (const part of ["package.json", "src"]) {
      cpSync(join(projectRoot, "packages", name, part), join(folder, "packages", name, part), {
        recursive: true,
      });
    }
  }
  cpSync(join(projectRoot, "package.json"), join(folder, "package.json"));
  symlinkSync(join(projectRoot, "deploy"), join(folder, "deploy"));
  const ours = join(folder, "node_modules");
  const own = join(ours, "@quorumbook");
  mkdirSync(own, { recursive: true });
  for (const name of readdirSync(join(projectRoot, "node_modules"))) {
    if (name !== "@quorumbook") symlinkSync(join(projectRoot, "node_modules", name), join(ours, name));
  }
  for (const name of PACKAGES) symlinkSync(join(folder, "packages", name), join(own, name));
  const before = readFileSync(join(folder, VERSIONS), "utf8");
  const after = before.replace(/max: (\d+)/, (_, max: string) => `max: ${Number(max) + 1}`);
  if (after === before) throw new CommandError(`${VERSIONS} has no max to raise`);
  writeFileSync(join(folder, VERSIONS), after);
}
