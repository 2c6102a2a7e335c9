// `init --force` replaces a file that may have the only copy of a password.
import { chmodSync, existsSync, readFileSync, statSync } from "node:fs";
import { parseEnv } from "node:util";
import { writeDurablySync } from "@quorumbook/raft-store/platform";

/** Writes the file of settings, and saves the old one next to it. @returns what to tell the operator */
export function replaceSettings(file: string, text: string): string[] {
  const lines = existsSync(file) ? saveOld(file, text) : [];
  // It may get passwords later, so only its owner reads it.
  writeDurablySync(file, text);
  return lines;
}

function saveOld(file: string, text: string): string[] {
  const old = readFileSync(file);
  const copy = `${file}.before-${new Date().toISOString().replaceAll(/[:.]/g, "-")}`;
  writeDurablySync(copy, old);
  chmodSync(copy, statSync(file).mode);
  const kept = parseEnv(text);
  // The old file may be replaced because it cannot be read, or is in UTF-16.
  const dropped = Object.keys(parseEnv(old.toString().replaceAll(/[\0\uFEFF\uFFFD]/g, ""))).filter(
    (name) => !(name in kept),
  );
  return [
    `The old file is saved as ${copy}.`,
    ...(dropped.length > 0
      ? [`Warning: the new file lacks these settings of the old one: ${dropped.join(", ")}.`]
      : []),
  ];
}
