import { ConfigError } from "@quorumbook/auth-server";
import { DEFAULT_PORT, readDataDir } from "../../config/settings.ts";
import { readLastStart } from "../../data-folder/last-start.ts";
import { readRunningSystem } from "../../data-folder/running-system.ts";
import { unlessDiskFails } from "../../processes/log-file.ts";
import { parseHttpUrl } from "../lib/readers.ts";

/** What the help of --url says. */
export const DEFAULT_URL = `QUORUMBOOK_URL, the book in this folder, or http://127.0.0.1:${DEFAULT_PORT}`;

/** The address to use without --url. @throws ConfigError */
export function entryPointFrom(env: Readonly<Record<string, string | undefined>>): URL {
  const text = env["QUORUMBOOK_URL"] || `http://127.0.0.1:${portHere(env) ?? DEFAULT_PORT}`;
  const url = parseHttpUrl(text);
  if (url === undefined)
    throw new ConfigError("QUORUMBOOK_URL", `"${text}" must start with http:// or https://`);
  return url;
}

/** The port of the book in this folder, which its service may have set without the file of settings. */
export function portHere(env: Readonly<Record<string, string | undefined>>): number | undefined {
  const dataDir = readDataDir(env);
  const port =
    readLastStart(dataDir).entryPort ?? unlessDiskFails(() => readRunningSystem(dataDir))?.entryPort;
  return Number.isInteger(port) ? port : undefined;
}
