// After one start with sudo, a data folder has files that its owner cannot open.
import { lstatSync, readdirSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { ownUserId } from "@quorumbook/raft-store/platform";
import { CommandError } from "../lib/command-error.ts";

/** The words of the kernel, and those of SQLite. */
const DENIED = /\b(?:EACCES|EPERM)\b|readonly database|unable to open database/;

/** Adds the owner and the remedy to a permission error. It returns any other error as it is. */
export function withOwnerAdvice(error: unknown, dataDir: string): unknown {
  if (!(error instanceof Error) || !DENIED.test(error.message)) return error;
  const { path }: NodeJS.ErrnoException = error;
  // A file next to the data folder, such as the settings. No advice may hand over a folder of the system.
  const isNearby = path !== undefined && dirname(resolve(path)) === dirname(dataDir);
  const advice = (isNearby ? ownerAdvice(path) : undefined) ?? ownerAdvice(dataDir);
  if (advice === undefined) return error;
  return new CommandError(
    `${error.message}\n${advice}`,
    error instanceof CommandError ? error.exitCode : undefined,
  );
}

/** Returns the advice for a server's last output, if that reports a permission error. */
export function ownerAdviceAfter(output: string, dataDir: string): string | undefined {
  return DENIED.test(output) ? ownerAdvice(dataDir) : undefined;
}

/** Names a file in this folder that belongs to another user, and the `chown` that helps. Windows has no such owners. */
function ownerAdvice(folder: string, uid: number | undefined = ownUserId()): string | undefined {
  if (uid === undefined || uid === 0) return undefined;
  const path = resolve(folder);
  const found = foreignFile(path, uid);
  if (found === undefined) return undefined;
  const owner = found.uid === 0 ? "root" : `the user with the id ${found.uid}`;
  const quoted = /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", String.raw`'\''`)}'`;
  return `${found.path} belongs to ${owner}. Run the command as that user, or take the files over: sudo chown -RH ${uid} ${quoted}`;
}

function foreignFile(
  folder: string,
  own: number,
): { readonly path: string; readonly uid: number } | undefined {
  try {
    const { uid } = statSync(folder);
    if (uid !== own) return { path: folder, uid };
    for (const name of readdirSync(folder)) {
      if (name === "lost+found") continue;
      const path = join(folder, name);
      const stats = lstatSync(path);
      if (stats.uid !== own) return { path, uid: stats.uid };
      const found = stats.isDirectory() ? foreignFile(path, own) : undefined;
      if (found !== undefined) return found;
    }
    return undefined;
  } catch {
    // The caller reports its own error, and only the advice is missing.
    return undefined;
  }
}
