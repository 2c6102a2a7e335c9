// The operator's key: `quorumbook backup-key` makes it, and `restore` and `verify` read it.
import { fstatSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { writeDurablySync } from "@quorumbook/raft-store/platform";
import type { Command } from "commander";
import type { OffSiteKey } from "@quorumbook/node-server/operations";
import { createBackupKey, decrypt, isPrivateKey, publicKeyOf, decodeLeniently } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { damageOf, UnusableObject } from "./damage.ts";
import { exitCodeOf } from "../lib/exit-code-of.ts";
import type { Shell } from "../shell.ts";

export function backupKeyCommand(program: Command, shell: Shell): void {
  shell
    .local(program.command("backup-key"))
    .description("create the key that backups are encrypted to")
    .argument("<file>", "gets the private key; keep it away from the servers", shell.readPath)
    .action(async (file: string, _, command: Command) => {
      const { privateKey, publicKey } = await createBackupKey();
      try {
        writeDurablySync(file, `# public key: ${publicKey}\n${privateKey}\n`, { mustBeNew: true });
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
        throw new CommandError(`${file} exists. Backups may need it, so it was left unchanged`);
      }
      const { output } = shell.of(command);
      output.progress(
        `Keep ${file} in two safe places: no backup can be restored without it. Give the servers this setting:`,
      );
      output.answer({ file, publicKey }, `${isAppending() ? "\n" : ""}QUORUMBOOK_BACKUP_KEY=${publicKey}`);
    });
}

/** With `>> quorumbook.env`, the setting must not continue a last line that has no line end. */
function isAppending(): boolean {
  // A simulated process has no descriptor.
  if (!("fd" in process.stdout)) return false;
  const target = fstatSync(process.stdout.fd);
  return target.isFile() && target.size > 0;
}

/** The library gives this failure no code. */
const OTHER_KEY = "no identity matched";

/** Decrypts one object of a backup. @throws CommandError that names it */
export type Opener = (name: string, data: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>;

/** @param file as `backup-key` or `age-keygen` writes it */
export async function openerOf(file: string): Promise<Opener> {
  const keys = await readPrivateKeys(file);
  return async function* (name, data) {
    let failedSource: unknown;
    async function* watched(): AsyncGenerator<Uint8Array> {
      try {
        yield* data;
      } catch (error) {
        failedSource = error;
        throw error;
      }
    }
    try {
      yield* decrypt(watched(), keys);
    } catch (cause) {
      const { message } = cause as Error;
      if (failedSource !== undefined)
        throw new CommandError(`${name} cannot be read: ${message}`, undefined, { cause });
      throw message.includes(OTHER_KEY)
        ? new UnusableObject(name, "otherKey", `not encrypted to the key in ${file}`, { cause })
        : new UnusableObject(name, "corrupt", `damaged (${message})`, { cause });
    }
  };
}

const AGE_START = "age-encryption.org/";

/** Looks at the first bytes. `data` still has all of them. */
export async function sniff(source: AsyncIterable<Uint8Array>): Promise<{
  readonly isEncrypted: boolean;
  readonly data: AsyncIterable<Uint8Array>;
  readonly close: () => unknown;
}> {
  const pieces = source[Symbol.asyncIterator]();
  let start = Buffer.alloc(0);
  while (start.length < AGE_START.length) {
    const piece = await pieces.next();
    if (piece.done === true) break;
    start = Buffer.concat([start, piece.value]);
  }
  async function* data(): AsyncGenerator<Uint8Array> {
    try {
      yield start;
      yield* { [Symbol.asyncIterator]: () => pieces };
    } finally {
      await pieces.return?.();
    }
  }
  return {
    isEncrypted: start.toString("latin1", 0, AGE_START.length) === AGE_START,
    data: data(),
    close: () => pieces.return?.(),
  };
}

export function keyWords(endings: readonly string[] = []): string {
  return endings.length === 0
    ? "the book's private backup key"
    : `the private key whose public half ends in ${endings.join(" or ")}`;
}

/** @param endings of the keys that open it, if they are known */
export async function* openIfEncrypted(
  name: string,
  source: AsyncIterable<Uint8Array>,
  open: Opener | undefined,
  endings?: readonly string[],
): AsyncGenerator<Uint8Array> {
  const { isEncrypted, data, close } = await sniff(source);
  if (!isEncrypted) return yield* data;
  if (open === undefined) {
    await close();
    throw new CommandError(`${name} is encrypted: name ${keyWords(endings)} with --key FILE`);
  }
  try {
    yield* open(name, data);
  } catch (error) {
    if (!isForOtherKey(error) || endings === undefined) throw error;
    const { message, cause } = error as Error;
    throw new CommandError(`${message}. It needs ${keyWords(endings)}`, exitCodes.damaged, { cause });
  }
}

/** Returns the keys that can warrant a mark. Servers take no other kind than X25519. */
export async function offSiteKeysIn(file: string): Promise<OffSiteKey[]> {
  const keys = (await readPrivateKeys(file)).filter((key) => key.startsWith("AGE-SECRET-KEY-1"));
  return await Promise.all(
    keys.map(async (privateKey) => ({ privateKey, publicKey: await publicKeyOf(privateKey) })),
  );
}

async function readPrivateKeys(file: string): Promise<string[]> {
  const text = decodeLeniently(await readFile(file));
  const keys = text.toUpperCase().match(/AGE-SECRET-KEY-[0-9A-Z-]+/g);
  if (keys === null)
    throw new CommandError(`${file} holds no private key. Name the file that quorumbook backup-key wrote`);
  for (const key of keys)
    if (!(await isPrivateKey(key)))
      throw new CommandError(
        `a key in ${file} has a wrong or missing character. Compare it with your other copy`,
      );
  return keys;
}

/** Whether an `Opener` has failed because the object is encrypted to another key. */
export function isForOtherKey(error: unknown): boolean {
  return error instanceof Error && damageOf(error).kind === "otherKey";
}

/** Whether the error shows that an object is unusable, and not that the place is out of reach. */
export function isDamage(error: unknown): error is Error {
  return exitCodeOf(error) === exitCodes.damaged;
}

/** For `catch`: an unusable object counts as absent, and any other failure is thrown again. */
export function unlessDamage(error: unknown): undefined {
  if (!isDamage(error)) throw error;
}
