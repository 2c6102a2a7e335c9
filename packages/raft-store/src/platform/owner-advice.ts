// After one start with sudo, a data folder has files that its owner cannot open.
import { lstatSync, readdirSync, statSync } from "node:fs";
import { join, resolve } from "node:path";

/** Names a file in this folder that belongs to another user, and the `chown` that helps. Windows has no such owners. */
export function ownerAdvice(
  folder: string,
  uid: number | undefined = process.getuid?.(),
): string | undefined {
  if (uid === undefined || uid === 0) return undefined;
  const path = resolve(folder);
  const found = foreignFile(path, uid);
  if (found === undefined) return undefined;
  const owner = found.uid === 0 ? "root" : `the user with the id ${found.uid}`;
  const quoted = /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", String.raw`'\''`)}'`;
  return `${found.path} belongs to ${owner}. Run the command as that user, or take the folder over: sudo chown -RH ${uid} ${quoted}`;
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
