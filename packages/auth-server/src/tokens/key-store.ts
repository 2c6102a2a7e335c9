// Signing keys on disk: one file a key in a folder of mode 0700, each file of mode 0600.
import { chmod, open, readdir, stat, unlink } from "node:fs/promises";
import { join } from "node:path";
import {
  DRAFT_ENDING,
  isPrivate,
  makeFolder,
  syncFolder,
  writeDurably,
} from "@quorumbook/raft-store/platform";
import { calculateJwkThumbprint, importJWK } from "jose";
import { KeyStoreError, messageOf } from "../errors.ts";
import { type UnixMillis, unixMillis } from "../units.ts";
import { generateSigningKey } from "./generate-signing-key.ts";
import type { SigningKey } from "./signing-keys.ts";

const FORMAT = 1;
const SUFFIX = ".key.json";
export const DEVICE_SECRET_FILE = "device-cookies.secret";
/** A key is written in milliseconds, so a file this old has no writer any more. */
const ABANDONED_MS = 60_000;

/** @throws KeyStoreError if the folder or a key cannot be read, or is not what this program wrote */
export async function readKeys(folder: string): Promise<readonly SigningKey[]> {
  return await asKeyStoreError(`the keys in ${folder} cannot be read`, async () => {
    await makeFolder(folder);
    await chmod(folder, 0o700);
    // macOS leaves a hidden `._NAME` next to each file that it copies. No key's id begins with a dot.
    const names = (await readdir(folder)).filter((name) => name.endsWith(SUFFIX) && !name.startsWith("."));
    const keys = await Promise.all(names.map((name) => readKey(join(folder, name)).catch(ignoreMissing)));
    return keys.filter((key) => key !== undefined);
  });
}

/**
 * Makes a key that signs from `signsFrom`. On return it is durable, under its final name.
 *
 * @throws KeyStoreError if it cannot be written; then no key was added
 */
export async function addKey(folder: string, signsFrom: UnixMillis): Promise<SigningKey> {
  const key = await generateSigningKey(signsFrom);
  const [name, content] = fileOfKey(key);
  return await asKeyStoreError(`a key cannot be written to ${folder}`, async () => {
    await writeDurably(join(folder, name), content);
    return key;
  });
}

/**
 * Deletes the given keys, and temporary files that an interrupted {@link addKey} left.
 *
 * @throws KeyStoreError on failure; the remaining keys are unchanged
 */
export async function deleteKeys(folder: string, dead: readonly SigningKey[]): Promise<void> {
  await asKeyStoreError(`old keys in ${folder} cannot be deleted`, async () => {
    for (const { kid } of dead) await unlink(join(folder, `${kid}${SUFFIX}`)).catch(ignoreMissing);
    for (const name of await readdir(folder)) {
      if (!name.endsWith(DRAFT_ENDING)) continue;
      const { mtimeMs } = await stat(join(folder, name));
      if (mtimeMs < Date.now() - ABANDONED_MS) await unlink(join(folder, name));
    }
    if (dead.length > 0) await syncFolder(folder);
  });
}

export function fileOfKey(key: SigningKey): readonly [name: string, content: string] {
  return [`${key.kid}${SUFFIX}`, JSON.stringify({ format: FORMAT, ...key })];
}

/** Reads a file that only its owner may read. */
export async function readPrivateFile(path: string): Promise<string> {
  const file = await open(path, "r");
  try {
    if (!(await isPrivate(file)))
      throw new KeyStoreError(`${path} is readable by others: its mode must be 0600`);
    return await file.readFile("utf8");
  } finally {
    await file.close();
  }
}

async function readKey(path: string): Promise<SigningKey> {
  const stored = parseKey(await readPrivateFile(path), path);
  const { format, kid, signsFrom, jwk } = stored;
  if (format !== FORMAT || typeof kid !== "string" || typeof signsFrom !== "number" || jwk === undefined) {
    throw new KeyStoreError(`${path} is not a key of this program`);
  }
  await importJWK(jwk, "EdDSA");
  if ((await calculateJwkThumbprint(jwk, "sha256")) !== kid) throw new KeyStoreError(`${path} is damaged`);
  return { kid, signsFrom: unixMillis(signsFrom), jwk };
}

/** The parser's message quotes its input, and a private key must not reach a log. */
function parseKey(text: string, path: string): Partial<SigningKey> & { format?: unknown } {
  try {
    return JSON.parse(text) as Partial<SigningKey>;
  } catch {
    throw new KeyStoreError(`the key ${path} cannot be read: not JSON`);
  }
}

/** Another process has deleted the file meanwhile. */
function ignoreMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== "ENOENT") throw error;
}

async function asKeyStoreError<Result>(what: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof KeyStoreError) throw error;
    throw new KeyStoreError(`${what}: ${messageOf(error)}`);
  }
}

export function keyFolderOf(dataDir: string): string {
  return join(dataDir, "keys");
}
