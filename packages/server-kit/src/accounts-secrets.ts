// The launcher hands auth-server the secrets of a rotation in a file of its folder. They win over the settings.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ConfigError } from "./config-readers.ts";

export interface AccountsSecrets {
  /** Counts the book's rotations. */
  readonly generation: number;
  /** The rotation began then, in milliseconds since 1970. */
  readonly at: number;
  /** The first seals the signing keys. The others did in the generations before, and the database may still be at one of them. */
  readonly keysSecrets: readonly [string, ...string[]];
  readonly cookieSecret: string;
  readonly formerCookieSecret?: string | undefined;
  /** These are the last generations that have ended the sessions of staff and of everybody, with all old signing keys. */
  readonly ended: { readonly staff: number; readonly all: number };
}

export function accountsSecretsFile(authData: string): string {
  return join(authData, "secrets.json");
}

/** auth-server writes the generation into this file once keys and sessions follow it. */
export function renewedFile(authData: string): string {
  return join(authData, "secrets.done");
}

export function renewedGeneration(authData: string): number {
  return existsSync(renewedFile(authData)) ? Number(readFileSync(renewedFile(authData), "utf8")) || 0 : 0;
}

/** Returns undefined before the first rotation. @throws ConfigError if the file is damaged */
export function readAccountsSecrets(authData: string): AccountsSecrets | undefined {
  const file = accountsSecretsFile(authData);
  if (!existsSync(file)) return undefined;
  const text = readFileSync(file, "utf8");
  try {
    return JSON.parse(text) as AccountsSecrets;
  } catch {
    // The parser's message would quote a secret.
    throw new ConfigError("QUORUMBOOK_AUTH_DATA", `has a damaged ${file}. quorumbook start writes it again`);
  }
}
