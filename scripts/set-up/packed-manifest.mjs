// An install from Git or from a folder needs the script `prepare`, which builds the package. A tarball is built already,
// but npm warns of that script at each install, and refuses it under `strict-allow-scripts`. npm packs package.json as
// it is on disk, so the script has another name while `npm pack` runs.
import { readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const [SHOWN, HIDDEN] = ['"prepare":', '"prepare-is-off-in-the-tarball":'];

/** Packing a built package takes seconds. */
const PACKING_MS_MAX = 60_000;

export function hidePrepare(root) {
  replaceInManifest(root, SHOWN, HIDDEN);
}

export function restorePrepare(root) {
  replaceInManifest(root, HIDDEN, SHOWN);
}

/** npm runs no `postpack` after a failure or Ctrl-C. */
export function restorePrepareAfterFailedPack(root) {
  const stats = statSync(join(root, "package.json"), { throwIfNoEntry: false });
  if (stats !== undefined && Date.now() - stats.mtimeMs > PACKING_MS_MAX) restorePrepare(root);
}

function replaceInManifest(root, from, to) {
  const file = join(root, "package.json");
  const text = readFileSync(file, "utf8");
  if (!text.includes(from)) return;
  // Other programs may read the file meanwhile, and must never see half of it.
  const draft = `${file}.${process.pid}`;
  writeFileSync(draft, text.replace(from, to));
  renameSync(draft, file);
}
