// The files of a backup, and its record of them. The record is not encrypted, so that the next backup can read it.
import { existsSync } from "node:fs";
import type { BackupHead } from "@quorumbook/node-server/operations";
import { readDisposable } from "@quorumbook/raft-store/platform";

export const SECRETS = ["keys", "accounts"] as const;
export type Secret = (typeof SECRETS)[number];

export interface BackupParts extends BackupHead {
  readonly format: number;
  /** What was saved with the book. */
  readonly parts: readonly (Secret | "archive")[];
  /** The book had no settings, so a restore misses none. */
  readonly isPlain?: true;
}

export const PARTS_FORMAT = 1;

export function partsFile(file: string): string {
  return `${file}.parts.json`;
}

export function secretBeside(file: string, part: Secret, isEncrypted = true): string {
  return `${file}.${part}${isEncrypted ? ".age" : ""}`;
}

export function findSecret(file: string, part: Secret): string | undefined {
  return [secretBeside(file, part), secretBeside(file, part, false)].find((path) => existsSync(path));
}

/** A restore can do without the record. Releases up to 1.1.0 write none. */
export function partsOf(file: string): BackupParts | undefined {
  const found = readDisposable<BackupParts>(partsFile(file));
  return Array.isArray(found?.parts) && Array.isArray(found.keys) ? found : undefined;
}
