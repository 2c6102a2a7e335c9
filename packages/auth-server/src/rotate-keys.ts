// The command that starts a new signing key. The server deletes those that no valid token needs any more.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { AuthConfig } from "./config.ts";
import { CommandError } from "./create-admin.ts";
import { addKey, deleteKeys, keyFolderOf, readKeys } from "./tokens/key-store.ts";
import { unixMillis, wallClock } from "./units.ts";

/** Seconds a new key is published before it signs: longer than verifiers keep the old set. */
export const ROTATION_LEAD = 120;

export interface Rotated {
  readonly kid: string;
  readonly signsFrom: string;
  /** Keys that were revoked, with their tokens. */
  readonly withdrawn: readonly string[];
}

/** The command's output. */
export function describeRotation({ kid, signsFrom, withdrawn }: Rotated): string {
  const revokedText = withdrawn.length === 0 ? "" : `; revoked, with their tokens: ${withdrawn.join(", ")}`;
  return `key ${kid} signs from ${signsFrom}${revokedText}`;
}

/** A mistyped folder must not look like a successful rotation. */
async function existingKeys(folder: string) {
  const keys = existsSync(folder) ? await readKeys(folder) : [];
  if (keys.length > 0) return keys;
  throw new CommandError(
    `${resolve(folder)} has no signing keys to rotate. Set QUORUMBOOK_AUTH_DATA to the folder that auth-server uses`,
  );
}

/** @throws KeyStoreError, or CommandError if the folder has no keys */
export async function rotateKeys(
  { dataDir }: Pick<AuthConfig, "dataDir">,
  leadSeconds: number,
): Promise<Rotated> {
  const folder = keyFolderOf(dataDir);
  await existingKeys(folder);
  const key = await addKey(folder, unixMillis(wallClock() + leadSeconds * 1000));
  return { kid: key.kid, signsFrom: new Date(key.signsFrom).toISOString(), withdrawn: [] };
}

/**
 * After a leak: signs with a new key at once and deletes all others. Logged-in users get new tokens with their
 * refresh cookies.
 *
 * @throws KeyStoreError if that fails; it is safe to run again
 */
export async function replaceKeysNow({ dataDir }: Pick<AuthConfig, "dataDir">): Promise<Rotated> {
  const folder = keyFolderOf(dataDir);
  const leaked = await existingKeys(folder);
  const rotation = await rotateKeys({ dataDir }, 0);
  await deleteKeys(folder, leaked);
  return { ...rotation, withdrawn: leaked.map(({ kid }) => kid) };
}
