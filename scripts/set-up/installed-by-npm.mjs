// Compares the lockfile with the list that npm writes into node_modules as the last step of an install.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { libcName, PROCESSOR, SYSTEM } from "../../packages/raft-store/src/platform/system.mjs";

/** @returns {"tools" | "runtime" | undefined} the most that is complete on this system */
export function installedByNpm(root) {
  const locked = packagesIn(join(root, "package-lock.json"));
  const installed = packagesIn(join(root, "node_modules/.package-lock.json"));
  // A package that an older lockfile has left could hide the right version.
  if (installed.size === 0 || [...installed.keys()].some((path) => !locked.has(path))) return undefined;
  const missing = [...locked].filter(([path, wanted]) => {
    const found = installed.get(path);
    return found === undefined ? isNeededHere(wanted) : found.version !== wanted.version;
  });
  if (missing.length === 0) return "tools";
  return missing.every(([, { dev }]) => dev) ? "runtime" : undefined;
}

/** The folders of the packages that only development needs. */
export function toolFolders(root) {
  return [...packagesIn(join(root, "package-lock.json"))].flatMap(([path, { dev, link }]) =>
    dev && !link ? [join(root, path)] : [],
  );
}

/** Of the optional packages, the build needs those that are made for this system, such as Node and the bundler. */
function isNeededHere({ optional, os, cpu, libc }) {
  if (!optional) return true;
  return os?.includes(SYSTEM) && cpu?.includes(PROCESSOR) && (libc?.includes(libcName()) ?? true);
}

function packagesIn(file) {
  try {
    const { packages } = JSON.parse(readFileSync(file, "utf8"));
    return new Map(Object.entries(packages).filter(([path]) => path.includes("node_modules/")));
  } catch {
    // Another package manager writes no such list, and an interrupted install may leave half of one.
    return new Map();
  }
}
