import { createReadStream } from "node:fs";
import { json } from "node:stream/consumers";
import { loginIdsOf } from "@quorumbook/betting-core/internal";
import { headOfAccounts } from "@quorumbook/auth-server";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";
import type { BookKeys } from "@quorumbook/node-server/operations";
import { readBackup } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { copyArchive } from "../archive/copy-archive.ts";
import { archiveBeside } from "../archive/needed-segments.ts";
import { loadBackup } from "../offline/load-book.ts";
import {
  isDamage,
  isForOtherKey,
  keyWords,
  type Opener,
  openIfEncrypted,
  unlessDamage,
} from "./backup-key.ts";
import { findSecret, partsOf, type Secret } from "./backup-parts.ts";
import { fromEncrypted, hasEncryptedFiles } from "./encrypted-archive.ts";
import { type Gap, noAccounts } from "./gaps.ts";
import type { Restorable, RestorableAccounts } from "./restorable.ts";
import { compareAccounts, witnessedBy } from "./witness.ts";

export interface Workplace {
  /** Gets the decrypted files of the archive. */
  readonly archive: ArchiveFolder;
  readonly progress: (line: string) => void;
}

/** The book in a backup file, decrypted. */
export function bytesOf(file: string, open: Opener | undefined): AsyncIterable<Uint8Array> {
  return openIfEncrypted(file, createReadStream(file), open, partsOf(file)?.keys);
}

/** Loads the book. If its archive is encrypted, the book reads that from the workplace. */
export async function loadBackupFile(
  file: string,
  open: Opener | undefined,
  work?: Workplace,
  beside = archiveBeside(file),
) {
  const source = open && hasEncryptedFiles(beside) ? fromEncrypted(beside, open) : undefined;
  const archive = source && work ? work.archive : beside;
  const loaded = await loadBackup(bytesOf(file, open), archive);
  if (source && work) await copyArchive(loaded.book, source, archive, work.progress);
  return { ...loaded, archive, archivePlace: beside.path };
}

/** @param open without it, encrypted accounts and keys next to an unencrypted file are left out */
export async function openBackupFile(
  file: string,
  open: Opener | undefined,
  work?: Workplace,
): Promise<Restorable> {
  const loaded = await loadBackupFile(file, open, work);
  const keys = await keysBeside(file, open);
  const accounts = secretOf(file, "accounts", open);
  // The accounts are saved after the book, so they must have all that it has witnessed.
  const witnessed = witnessedBy(loaded.book, loaded.clusterId);
  // If they are corrupt, whoever needs them reads them again, and reports that.
  const compared = accounts && (await compareAccounts(accounts(), witnessed, witnessed).catch(unlessDamage));
  const gaps = (compared?.gaps ?? []).map((gap) => ({
    ...gap,
    text: `${gap.text}. ${findSecret(file, "accounts")} is probably left from an earlier backup`,
  }));
  return {
    ...loaded,
    bytes: () => bytesOf(file, open),
    keys,
    accounts,
    lags: [],
    ...compared,
    gaps: [...gaps, ...absentParts(file, loaded)],
  };
}

function absentParts(file: string, { book, index }: Pick<Restorable, "book" | "index">): Gap[] {
  const record = partsOf(file);
  // An older release may have replaced the file since.
  const isRecorded = (part: Secret): boolean => record?.index === index && record.parts.includes(part);
  const [firstCustomer] = loginIdsOf(book);
  const gaps: Gap[] = [];
  if (findSecret(file, "accounts") === undefined && (isRecorded("accounts") || firstCustomer !== undefined))
    gaps.push(
      noAccounts(
        isRecorded("accounts")
          ? `${file} was saved with accounts, but their file is not next to it`
          : `${file} has customers, but no file of accounts is next to it`,
      ),
    );
  if (findSecret(file, "keys") === undefined && isRecorded("keys")) {
    const text = `${file} was saved with the receipt key, but its file is not next to it`;
    gaps.push({ part: "keys", text, toGoOn: "continue without the receipt key", isHole: true });
  }
  return gaps;
}

/** It loads the book, which may be large, only if the accounts are older than that. */
export async function accountsBeside(file: string, open: Opener | undefined): Promise<RestorableAccounts> {
  const accounts = secretOf(file, "accounts", open);
  const unchecked = { accounts, gaps: [], lags: [] };
  if (accounts === undefined) return unchecked;
  const { at } = await headOfAccounts(accounts());
  const source = createReadStream(file);
  try {
    const book = await readBackup(openIfEncrypted(file, source, open)).finally(() => source.destroy());
    return at >= book.at ? unchecked : await openBackupFile(file, open);
  } catch (error) {
    if (!isDamage(error)) throw error;
    const text = `the accounts cannot be compared with the book, so they may be older: ${error.message}`;
    return { ...unchecked, lags: [{ part: "accounts", text }] };
  }
}

export async function keysBeside(file: string, open: Opener | undefined): Promise<BookKeys | undefined> {
  const read = secretOf(file, "keys", open);
  return read && ((await json(read())) as BookKeys);
}

function secretOf(file: string, part: Secret, open: Opener | undefined) {
  const path = findSecret(file, part);
  if (path === undefined) return undefined;
  if (!path.endsWith(".age")) return () => createReadStream(path);
  return open && (() => readSecret(path, open, partsOf(file)?.keys));
}

async function* readSecret(
  path: string,
  open: Opener,
  endings: readonly string[] = [],
): AsyncGenerator<Uint8Array> {
  try {
    yield* open(path, createReadStream(path));
  } catch (error) {
    if (!isDamage(error)) throw error;
    // If the book has the same key, nothing can be restored without it.
    const advice =
      endings.length > 0 && isForOtherKey(error)
        ? `It needs ${keyWords(endings)}`
        : "To continue without that file, move it away";
    throw new CommandError(`${error.message}. ${advice}`, exitCodes.damaged, { cause: error });
  }
}
