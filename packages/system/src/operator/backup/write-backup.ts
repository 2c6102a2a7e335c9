import { createReadStream, existsSync } from "node:fs";
import { mkdtemp, readdir, readFile, rm, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { makeFolder, renameFile, syncFolder, writeDurably } from "@quorumbook/raft-store/platform";
import { type BackupHead, peekBackup } from "@quorumbook/node-server/operations";
import { RaftError, readBackup } from "@quorumbook/raft-store";
import { checkEncrypted, encrypt, keyEndings } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import { sniff } from "./backup-key.ts";
import {
  type BackupParts,
  findSecret,
  PARTS_FORMAT,
  partsFile,
  partsOf,
  secretBeside,
  SECRETS,
} from "./backup-parts.ts";

export interface WrittenBackup<Added> {
  readonly index: number;
  readonly bytes: number;
  /** The size of the book in it, unless it is encrypted. */
  readonly stateBytes?: number;
  /** The endings of the keys that it is encrypted to. */
  readonly keys?: readonly string[];
  readonly added: Added;
  /** The earlier accounts were much larger, and are kept in this file. */
  readonly earlierAccounts?: string;
}

export interface BackupSource {
  readonly data: AsyncIterable<Uint8Array>;
  /** The data have it if they are encrypted already. */
  readonly head?: BackupHead | undefined;
  /** Otherwise they are encrypted to these, if there are any. */
  readonly publicKeys?: readonly string[];
}

/** No file with a few private keys is longer. */
const KEY_FILE_BYTES_MAX = 64 << 10;

/**
 * Writes a backup. The file gets its name only when it is complete and durable, and, unless it is encrypted,
 * verified. It never replaces a backup of another book, or a later one.
 *
 * @param complete gets the checked draft, and adds what else the backup needs. Files that it puts next to the draft, named
 *   like the draft with an ending, move next to the backup
 */
export async function writeBackup<
  Added extends { readonly archive?: object | undefined; readonly isPlain?: true },
>(
  source: BackupSource,
  file: string,
  complete: (draft: string, head: BackupHead) => Promise<Added>,
): Promise<WrittenBackup<Added>> {
  const folder = dirname(file);
  await makeFolder(folder);
  const draft = join(await mkdtemp(join(folder, `.${basename(file)}-`)), "draft");
  try {
    const { head, stateBytes } = await writeDraft(source, draft);
    await refuseToReplace(file, head);
    const added = await complete(draft, head);
    const earlierAccounts = await keepLargerAccounts(draft, file);
    const saved = SECRETS.filter((part) => findSecret(draft, part) !== undefined);
    const parts = [...(added.archive ? (["archive"] as const) : []), ...saved];
    const record: BackupParts = {
      format: PARTS_FORMAT,
      ...head,
      parts,
      ...(added.isPlain && { isPlain: true }),
    };
    await writeDurably(partsFile(draft), `${JSON.stringify(record)}\n`);
    const replaced = saved.map((part) => secretBeside(file, part, !existsSync(secretBeside(draft, part))));
    // The book comes last: newer accounts fit an older book, but older ones lack its customers.
    for (const name of (await readdir(dirname(draft))).toSorted().toReversed())
      await renameFile(join(dirname(draft), name), file + name.slice(basename(draft).length));
    for (const path of replaced) await rm(path, { force: true });
    await syncFolder(folder);
    return {
      index: head.index,
      bytes: (await stat(file)).size,
      ...(stateBytes === undefined ? { keys: head.keys } : { stateBytes }),
      added,
      ...(earlierAccounts && { earlierAccounts }),
    };
  } catch (error) {
    throw new CommandError(`the backup was not kept: ${(error as Error).message}`, undefined, {
      cause: error,
    });
  } finally {
    await rm(dirname(draft), { recursive: true, force: true });
  }
}

async function writeDraft(
  { data, head, publicKeys = [] }: BackupSource,
  draft: string,
): Promise<{ readonly head: BackupHead; readonly stateBytes?: number }> {
  if (head !== undefined) {
    await writeDurably(draft, checkEncrypted(data, "the book"));
    return { head };
  }
  if (publicKeys.length > 0) {
    const plain = await peekBackup(data);
    await writeDurably(draft, encrypt(plain.data, publicKeys));
    return { head: { ...plain.head, keys: keyEndings(publicKeys) } };
  }
  await writeDurably(draft, data);
  const { clusterId, history, index, data: state } = await readBackup(createReadStream(draft));
  let stateBytes = 0;
  // It is verified as it is read.
  for await (const chunk of state) stateBytes += chunk.length;
  return { head: { clusterId, history, index, keys: [] }, stateBytes };
}

/**
 * Accounts hardly ever shrink. If they lose half their size, auth-server has probably started with an empty database, and
 * the earlier file may be the only good copy. Its size is all that can be read without the private key.
 */
async function keepLargerAccounts(draft: string, file: string): Promise<string | undefined> {
  const [next, before] = [findSecret(draft, "accounts"), findSecret(file, "accounts")];
  if (next === undefined || before === undefined) return undefined;
  const { size, mtimeMs } = await stat(before);
  if (size <= 2 * (await stat(next)).size) return undefined;
  const kept = `${before}.${Math.round(mtimeMs)}`;
  await writeDurably(kept, createReadStream(before));
  return kept;
}

async function refuseToReplace(file: string, next: BackupHead): Promise<void> {
  if (!existsSync(file)) return;
  const advice = "Choose another name, or move that file away";
  if ((await stat(file)).size <= KEY_FILE_BYTES_MAX && (await readFile(file)).includes("AGE-SECRET-KEY-"))
    throw new Error(`${file} holds the private key of backups. ${advice}`);
  const source = createReadStream(file);
  const { isEncrypted, data } = await sniff(source);
  const recorded = isEncrypted ? partsOf(file) : undefined;
  if (isEncrypted && recorded === undefined) {
    source.destroy();
    throw new Error(
      `${file} is encrypted, and ${partsFile(file)} does not say of which book it is. ${advice}`,
    );
  }
  const before = await (recorded ? Promise.resolve(recorded) : readBackup(data))
    .catch((error: unknown) => {
      if (!(error instanceof RaftError)) throw error;
      if (error.isUnknownFormat) throw new Error(`${file} is a backup of a later release. ${advice}`);
      // A file whose head cannot be read restores nothing.
      return undefined;
    })
    .finally(() => source.destroy());
  if (before === undefined) return;
  if (before.clusterId !== next.clusterId || before.history !== next.history) {
    const which =
      before.clusterId === next.clusterId ? "an earlier book of this cluster" : `cluster ${before.clusterId}`;
    throw new Error(`${file} is a backup of another book (${which}, up to entry ${before.index}). ${advice}`);
  }
  if (before.index > next.index)
    throw new Error(
      `${file} is a later backup, up to entry ${before.index} instead of ${next.index}. ${advice}`,
    );
}
