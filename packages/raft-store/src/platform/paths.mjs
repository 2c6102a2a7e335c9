import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { isWindows } from "./system.mjs";

/**
 * Returns the file of a program, or undefined if it is not installed.
 *
 * @param {string} name
 * @param {string} path the value of `PATH`
 * @param {readonly string[]} moreFolders where to look after that
 */
export function findProgram(name, path, moreFolders = []) {
  return [...path.split(delimiter), ...moreFolders]
    .filter((folder) => folder !== "")
    .map((folder) => join(folder, isWindows ? `${name}.exe` : name))
    .find((file) => existsSync(file));
}

/**
 * The folder for a user's settings, or undefined if the user has no home. Windows names it in `APPDATA`.
 *
 * @param {Readonly<Record<string, string | undefined>>} env
 */
export function configFolder(env) {
  const home = env["HOME"] || undefined;
  return env["XDG_CONFIG_HOME"] || env["APPDATA"] || (home && join(home, ".config"));
}

/**
 * A path as imports and patterns write it.
 *
 * @param {string} path
 */
export function withSlashes(path) {
  return isWindows ? path.replaceAll("\\", "/") : path;
}
