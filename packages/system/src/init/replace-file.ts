// `init --force` replaces a file that may have the only copy of a password.
import { chmodSync, existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { parseEnv } from "node:util";
import { writeDurablySync } from "@quorumbook/raft-store/platform";
import { decodeLeniently } from "@quorumbook/server-kit";
import { isSetting } from "../config/env-file.ts";
import { wrongLines } from "../config/env-lines.ts";

const SAVED = ".before-";

/** Writes the file of settings, and saves the old one next to it. @returns what to tell the operator */
export function replaceSettings(file: string, text: string): string[] {
  const lines = existsSync(file) ? saveOld(file, text) : [];
  // It may get passwords later, so only its owner reads it.
  writeDurablySync(file, text);
  return lines;
}

/** Refuses nothing, because the old file may be replaced for a wrong line, or for being in UTF-16. */
export function readOldSettings(file: string): NodeJS.Dict<string> {
  return parseEnv(oldText(file));
}

function oldText(file: string): string {
  return existsSync(file) ? decodeLeniently(readFileSync(file)) : "";
}

/** The old settings that the new file takes over. A value that its line cuts short is dropped. */
export function settingsToKeep(file: string): NodeJS.Dict<string> {
  const cut = new Set(Array.from(wrongLines(oldText(file)), ({ name }) => name));
  return Object.fromEntries(
    Object.entries(readOldSettings(file)).filter(([name]) => isSetting(name) && !cut.has(name)),
  );
}

/** Returns the files that `replaceSettings` has saved, the newest first. */
export function savedCopiesOf(file: string): string[] {
  return readdirSync(dirname(file))
    .filter((name) => name.startsWith(`${basename(file)}${SAVED}`))
    .toSorted()
    .toReversed()
    .map((name) => join(dirname(file), name));
}

function saveOld(file: string, text: string): string[] {
  const old = readFileSync(file);
  const copy = `${file}${SAVED}${new Date().toISOString().replaceAll(/[:.]/g, "-")}`;
  writeDurablySync(copy, old);
  chmodSync(copy, statSync(file).mode);
  const kept = parseEnv(text);
  const dropped = Object.keys(readOldSettings(file)).filter((name) => !(name in kept));
  return [
    `The old file is saved as ${copy}.`,
    ...(dropped.length > 0
      ? [`Warning: the new file lacks these settings of the old one: ${dropped.join(", ")}.`]
      : []),
  ];
}
