import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { type BrakeAccess, readBrakeFile } from "@quorumbook/node-server/operations";
import { readDataDir } from "../../config/settings.ts";
import { CommandError } from "../../lib/command-error.ts";
import type { Shell } from "../shell.ts";

/** @throws CommandError if no node has left a key that this user can read */
export async function nodesHere(env: Shell["env"]): Promise<readonly BrakeAccess[]> {
  const root = env["QUORUMBOOK_NODE_DATA"] || readDataDir(env);
  try {
    const inner = existsSync(root) ? readdirSync(root).filter((name) => name.startsWith("node")) : [];
    const found = await Promise.all([root, ...inner.map((name) => join(root, name))].map(readBrakeFile));
    if (found.some(Boolean)) return found.filter((access) => access !== undefined);
  } catch (error) {
    throw new CommandError(`${(error as Error).message}. Run this as the user who runs the node`);
  }
  throw new CommandError(
    `no node runs in ${root}. Run this in the folder of quorumbook start, or set QUORUMBOOK_NODE_DATA`,
  );
}
