// The command that starts a new signing key. The server deletes those that no valid token needs any more.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { AuthConfig } from "./config.ts";
import type { Rotated } from "./describe-rotation.ts";
import { CommandError, StoreError } from "./errors.ts";
import { connectTo, sqliteFileOf } from "./storage/open-database.ts";
import { folderKeys, type KeyRing, missingSecret } from "./tokens/key-ring.ts";
import { keyFolderOf } from "./tokens/key-store.ts";
import { hasSharedKeys, SharedKeys } from "./tokens/shared-keys.ts";
import type { SigningKey } from "./tokens/signing-keys.ts";
import { unixMillis, wallClock } from "./units.ts";

type Store = Pick<AuthConfig, "dataDir" | "keysSecret"> & Partial<Pick<AuthConfig, "databaseUrl">>;

/** @throws KeyStoreError, StoreError, ConfigError for a wrong secret, or CommandError if there are no keys */
export async function rotateKeys(store: Store, leadSeconds: number): Promise<Rotated> {
  return await withKeys(store, async (ring) => {
    // A key under a wrong secret would stop every server.
    await ring.read();
    return rotated(await ring.add(unixMillis(wallClock() + leadSeconds * 1000)), []);
  });
}

/**
 * After a leak: signs with a new key at once and deletes all others. Logged-in users get new tokens with their
 * refresh cookies.
 *
 * @throws as {@link rotateKeys}; it is safe to run again
 */
export async function replaceKeysNow(store: Store): Promise<Rotated> {
  return await withKeys(store, async (ring) => {
    if (!(ring instanceof SharedKeys)) return await replaceKeysOf(ring);
    const { key, withdrawn, isSameSecret } = await ring.replaceAll();
    return { ...rotated(key, withdrawn), ...(!isSameSecret && { hasNewSecret: true }) };
  });
}

export async function replaceKeysOf(ring: KeyRing): Promise<Rotated> {
  const leaked = await ring.read();
  const key = await ring.add(wallClock());
  await ring.delete(leaked);
  return rotated(
    key,
    leaked.map(({ kid }) => kid),
  );
}

function rotated({ kid, signsFrom }: SigningKey, withdrawn: readonly string[]): Rotated {
  return { kid, signsFrom: new Date(signsFrom).toISOString(), withdrawn };
}

/** Finds the keys that the servers use. A mistyped folder or a forgotten secret must not look like a rotation. */
async function withKeys(store: Store, work: (ring: KeyRing) => Promise<Rotated>): Promise<Rotated> {
  const { dataDir, databaseUrl, keysSecret } = store;
  if (databaseUrl !== undefined || existsSync(sqliteFileOf(dataDir))) {
    const database = await connectTo({ dataDir, databaseUrl });
    try {
      // Keys in a folder can be rotated while the database is down, or has the tables of an earlier release.
      const isShared = await hasSharedKeys(database).catch((error: unknown) => {
        if (keysSecret !== undefined && error instanceof StoreError) throw error;
        return false;
      });
      if (isShared && keysSecret === undefined) throw missingSecret();
      if (isShared && keysSecret !== undefined)
        return await work(new SharedKeys(database, keysSecret, dataDir));
    } finally {
      await database.close();
    }
  }
  const [folder, ring] = [keyFolderOf(dataDir), folderKeys(dataDir)];
  if (existsSync(folder) && (await ring.read()).length > 0) return await work(ring);
  throw new CommandError(
    `${resolve(folder)} has no signing keys to rotate. Set QUORUMBOOK_AUTH_DATA to the folder that auth-server uses`,
  );
}
