import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

/**
 * A hash of the names and contents of these files and folders. One that is missing adds nothing.
 *
 * @param {string} root
 * @param {readonly string[]} paths from the root, with slashes
 * @param {RegExp} [ignored] paths that do not count
 */
export function hashFiles(root, paths, ignored) {
  const hash = createHash("sha256");
  const add = (path) => {
    const stats = ignored?.test(path) ? undefined : statSync(join(root, path), { throwIfNoEntry: false });
    if (stats?.isDirectory()) for (const name of readdirSync(join(root, path)).sort()) add(`${path}/${name}`);
    else if (stats) hash.update(`\0${path}\0`).update(readFileSync(join(root, path)));
  };
  for (const path of paths) add(path);
  return hash.digest("hex");
}
