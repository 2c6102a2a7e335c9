// The settings among the cluster's values. A file that a setting names travels with it, under the hash of its content.
import { hash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { heldFile, type Values, writeHeldFile } from "../shared-values/held-files.ts";
import { mapPaths } from "../join/shared-settings.ts";
import { isSetting } from "../../config/env-file.ts";
import { CommandError } from "../../lib/command-error.ts";

/** An empty value means "not set" on every machine. Undefined gives the setting back to the machines. */
export type Changes = Readonly<Record<string, string | undefined>>;

const FILE = /^file-[0-9a-f]{32}$/;

export function settingsAmong(values: Values): Values {
  return Object.fromEntries(Object.entries(values).filter(([name]) => isSetting(name)));
}

/** Returns the environment in which the cluster's settings have won, and writes the files that they name. */
export function withHeld(own: NodeJS.ProcessEnv, values: Values, dataDir: string): NodeJS.ProcessEnv {
  const held = mapPaths(settingsAmong(values), (name) => {
    if (!FILE.test(name)) return name;
    if (!existsSync(heldFile(dataDir, name)))
      writeHeldFile(dataDir, name, Buffer.from(values[name] ?? "", "latin1"));
    return heldFile(dataDir, name);
  });
  // Windows spells it `Path`, and a copy of the environment tells the two apart.
  const all = Object.entries({ ...own, PATH: own["PATH"], ...held });
  return Object.fromEntries(all.filter(([name]) => held[name] !== ""));
}

/** @throws CommandError if a file cannot be read */
export function withChanges(values: Values, changes: Changes): Values {
  const next: Record<string, string> = Object.fromEntries(
    Object.entries(values).filter(([name]) => !(name in changes)),
  );
  const set = Object.entries(changes).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value] as const],
  );
  const carried = mapPaths(Object.fromEntries(set), (path) => {
    const text = textOf(path);
    const name = `file-${hash("sha256", text).slice(0, 32)}`;
    next[name] = text;
    return name;
  });
  Object.assign(next, carried);
  const inUse = Object.values(settingsAmong(next)).join();
  return Object.fromEntries(
    Object.entries(next).filter(([name]) => !FILE.test(name) || inUse.includes(name)),
  );
}

function textOf(path: string): string {
  try {
    return readFileSync(path, "latin1");
  } catch (cause) {
    throw new CommandError(`${path} cannot be read: ${(cause as Error).message}`, undefined, { cause });
  }
}
