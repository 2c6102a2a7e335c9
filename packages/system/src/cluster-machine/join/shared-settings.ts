// The settings that a member hands to a new machine, with the files that they name.
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeFolderSync, writeDurablySync } from "@quorumbook/raft-store/platform";
import { RECEIPT_KEY_FILE } from "../../data-folder/data-folder.ts";
import { isSetting } from "../../config/env-file.ts";
import { PLACEMENT } from "../../config/placement.ts";

export interface SharedSettings {
  readonly variables: Readonly<Record<string, string>>;
  /** Maps a path in the data folder to the file's text. */
  readonly files: Readonly<Record<string, string>>;
}

/** These describe one machine. */
const OWN = /^(?:PORT|QUORUMBOOK_(?:DATA|HOST|BIND))$/;

/** Whether the variable belongs to the person who runs a command. */
export function isPersonal(name: string): boolean {
  return /^QUORUMBOOK_(?:URL|ADMIN|TOKEN|USER|PASSWORD)$/.test(name);
}

/** A restored book's key of receipts, and the root that browsers trust for a private name. */
const DATA_FILES = [
  RECEIPT_KEY_FILE,
  "caddy/pki/authorities/local/root.crt",
  "caddy/pki/authorities/local/root.key",
];
const FILE_VARIABLES = ["QUORUMBOOK_RECEIPT_KEY", "AWS_SHARED_CREDENTIALS_FILE"];
const DATABASE_FILES = ["tls-ca", "server-key"];

export function sharedSettings(env: NodeJS.ProcessEnv, dataDir: string): SharedSettings {
  const variables: Record<string, string> = {};
  for (const [name, value] of Object.entries(env))
    if (value && isSetting(name) && !OWN.test(name) && !PLACEMENT.includes(name) && !isPersonal(name))
      variables[name] = value;
  const files: Record<string, string> = {};
  for (const name of DATA_FILES)
    if (existsSync(join(dataDir, name))) files[name] = readFileSync(join(dataDir, name), "latin1");
  const withFiles = mapPaths(variables, (path, name) => {
    files[name] = readFileSync(path, "latin1");
    return name;
  });
  return { variables: withFiles, files };
}

/** Writes the files, and returns the variables with this machine's paths. */
export function adoptSettings({ variables, files }: SharedSettings, dataDir: string): Record<string, string> {
  const store = (name: string): string => {
    const [text, path] = [files[name], join(dataDir, name)];
    if (text === undefined) return path;
    makeFolderSync(dirname(path));
    writeDurablySync(path, Buffer.from(text, "latin1"));
    return path;
  };
  for (const name of DATA_FILES) store(name);
  return mapPaths(variables, (_path, name) => store(name));
}

/** @param map gets each path that a setting names, and the place of its copy in a data folder */
export function mapPaths(
  variables: SharedSettings["variables"],
  map: (path: string, name: string) => string,
): Record<string, string> {
  const mapped = { ...variables };
  for (const name of FILE_VARIABLES) {
    const path = variables[name];
    if (path !== undefined) mapped[name] = map(path, `machine/${name.toLowerCase()}`);
  }
  const database = URL.parse(variables["DATABASE_URL"] ?? "");
  for (const name of DATABASE_FILES) {
    const path = database?.searchParams.get(name);
    if (!database || !path) continue;
    database.searchParams.set(name, map(path, `machine/database-${name}.pem`));
    mapped["DATABASE_URL"] = database.href;
  }
  return mapped;
}
