// Values are sealed with age, like backups: under a new key each time, which is wrapped for each member.
import { buffer, json } from "node:stream/consumers";
import { decrypt, encrypt } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import type { MemberKey, Values } from "./held-files.ts";

/** Sealed to 32 members and written in base64, so much still fits into one record. */
const BYTES_MAX = 36_864;
/** The length of a record must not give away that of a password. */
const BLOCK_BYTES = 1_024;

/** @throws CommandError if the values are too large */
export async function seal(values: Values, publicKeys: readonly string[]): Promise<string> {
  const plain = Buffer.from(JSON.stringify(values));
  if (plain.length > BYTES_MAX)
    throw new CommandError(
      `the cluster can hold ${BYTES_MAX} bytes of settings and their files, not ${plain.length}`,
    );
  const padding = Buffer.alloc(BLOCK_BYTES - (plain.length % BLOCK_BYTES), " ");
  return (await buffer(encrypt([plain, padding], publicKeys))).toString("base64");
}

/** Returns undefined if the values are not sealed to this key. */
export async function unseal(sealed: string, { privateKey }: MemberKey): Promise<Values | undefined> {
  const opened = json(decrypt([Buffer.from(sealed, "base64")], [privateKey]));
  return (await opened.catch(() => undefined)) as Values | undefined;
}
