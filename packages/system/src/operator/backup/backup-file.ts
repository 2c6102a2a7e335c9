import { createReadStream, existsSync } from "node:fs";
import { json } from "node:stream/consumers";
import type { BookKeys } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { archiveBeside } from "../archive/needed-segments.ts";
import { loadBackup } from "../offline/load-book.ts";
import { isDamage, type Opener } from "./backup-key.ts";
import type { Restorable } from "./restorable.ts";

export function secretBeside(file: string, part: "accounts" | "keys"): string {
  return `${file}.${part}.age`;
}

/** @param open without it, the accounts and keys next to the file are left out */
export async function openBackupFile(file: string, open: Opener | undefined): Promise<Restorable> {
  const keys = await keysBeside(file, open);
  const archive = archiveBeside(file);
  const loaded = await loadBackup(createReadStream(file), archive);
  return {
    ...loaded,
    bytes: () => createReadStream(file),
    archive,
    keys,
    accounts: secretOf(file, "accounts", open),
  };
}

export async function keysBeside(file: string, open: Opener | undefined): Promise<BookKeys | undefined> {
  const read = secretOf(file, "keys", open);
  return read && ((await json(read())) as BookKeys);
}

function secretOf(file: string, part: "accounts" | "keys", open: Opener | undefined) {
  const path = secretBeside(file, part);
  return open !== undefined && existsSync(path) ? () => readSecret(path, open) : undefined;
}

async function* readSecret(path: string, open: Opener): AsyncGenerator<Uint8Array> {
  try {
    yield* open(path, createReadStream(path));
  } catch (error) {
    if (!isDamage(error)) throw error;
    const advice = "To continue without that file, move it away";
    throw new CommandError(`${error.message}. ${advice}`, exitCodes.damaged, { cause: error });
  }
}
