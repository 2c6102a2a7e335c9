import { ConfigError } from "@quorumbook/auth-server";
import { parseHttpUrl } from "../lib/readers.ts";

export const ENTRY_POINT = "http://127.0.0.1:8080";

/** The address to use without --url. @throws ConfigError */
export function entryPointFrom(env: Readonly<Record<string, string | undefined>>): URL {
  const text = env["QUORUMBOOK_URL"] || ENTRY_POINT;
  const url = parseHttpUrl(text);
  if (url === undefined)
    throw new ConfigError("QUORUMBOOK_URL", `"${text}" must start with http:// or https://`);
  return url;
}
