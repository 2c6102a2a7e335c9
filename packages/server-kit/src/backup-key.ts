// Backups are encrypted with age (age-encryption.org/v1). Servers have only the public key, so they cannot read their
// own backups. The library is loaded at its first use, because most processes never need it.
import { ConfigError, type Environment } from "./config-readers.ts";

export const BACKUP_KEY = [
  "QUORUMBOOK_BACKUP_KEY",
  "",
  "public keys (`age1…`, with commas) that backups are encrypted to; `quorumbook backup-key` makes one. If auth-server has none, no backup has the accounts",
] as const;

const ENDING_LENGTH = 8;
/** They must fit into the name of a file. */
const ENDINGS_MAX = 16;

/** Empty if the variable is not set. @throws ConfigError, whose message never has the value */
export function readBackupKeys(env: Environment): readonly string[] {
  const keys = (env[BACKUP_KEY[0]] ?? "").match(/[^\s,]+/g) ?? [];
  if (keys.every((key) => /^age1[02-9ac-hj-np-z]{58}$/.test(key))) return keys;
  const what = keys.some((key) => /^AGE-SECRET-KEY/i.test(key))
    ? "holds a private key, which must stay off the servers"
    : "must be a public key";
  throw new ConfigError(BACKUP_KEY[0], `${what}. Use the line age1… that quorumbook backup-key printed`);
}

/** Names keys in a backup's storage. A whole public key would let anybody who reads that storage encrypt to it. */
export function keyEndings(publicKeys: readonly string[]): string[] {
  return [...new Set(publicKeys.map((key) => key.slice(-ENDING_LENGTH)))].toSorted().slice(0, ENDINGS_MAX);
}

export async function createBackupKey(): Promise<{
  readonly privateKey: string;
  readonly publicKey: string;
}> {
  // oxlint-disable-next-line typescript/no-deprecated -- Debian's age cannot open a post-quantum key's files
  const { generateX25519Identity, identityToRecipient } = await import("age-encryption");
  // oxlint-disable-next-line typescript/no-deprecated -- Debian's age cannot open a post-quantum key's files
  const privateKey = await generateX25519Identity();
  return { privateKey, publicKey: await identityToRecipient(privateKey) };
}

/** The key must have passed `isPrivateKey`. */
export async function publicKeyOf(privateKey: string): Promise<string> {
  return await (await import("age-encryption")).identityToRecipient(privateKey);
}

/** Whether the text is a private key with a correct checksum. */
export async function isPrivateKey(text: string): Promise<boolean> {
  const { identityToRecipient } = await import("age-encryption");
  try {
    await identityToRecipient(text);
    return true;
  } catch {
    // The library's message has the key in it.
    return false;
  }
}

type Bytes = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

export async function* encrypt(
  data: Bytes,
  publicKeys: readonly string[],
): AsyncGenerator<Uint8Array, void, void> {
  const encrypter = new (await import("age-encryption")).Encrypter();
  for (const key of publicKeys) encrypter.addRecipient(key);
  yield* await encrypter.encrypt(streamOf(data));
}

/** @throws Error if no key fits, or the data were changed or cut short; what it gave before is genuine */
export async function* decrypt(
  data: Bytes,
  privateKeys: readonly string[],
): AsyncGenerator<Uint8Array, void, void> {
  const decrypter = new (await import("age-encryption")).Decrypter();
  for (const key of privateKeys) decrypter.addIdentity(key);
  yield* await decrypter.decrypt(streamOf(data));
}

function streamOf(data: Bytes): ReadableStream<Uint8Array> {
  return ReadableStream.from(data);
}
