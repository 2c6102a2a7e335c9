import { createReadStream, existsSync } from "node:fs";
import { mkdtemp, readdir, readFile, rm, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { makeFolder, renameFile, syncFolder, writeDurably } from "@quorumbook/raft-store/platform";
import { type OpenedBackup, RaftError, readBackup } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { secretBeside } from "./backup-file.ts";

export interface WrittenBackup<Added> {
  readonly index: number;
  readonly bytes: number;
  /** The size of the book in it. */
  readonly stateBytes: number;
  readonly added: Added;
  /** The earlier accounts were much larger, and are kept in this file. */
  readonly earlierAccounts?: string;
}

/** No file with a few private keys is longer. */
const KEY_FILE_BYTES_MAX = 64 << 10;

/**
 * Writes a backup. The file gets its name only when it is complete, verified and durable. It never replaces a backup of
 * another book, or a later one.
 *
 * @param complete gets the checked draft, and adds what else the backup needs. Files that it puts next to the draft, named
 *   like the draft with an ending, move next to the backup
 */
export async function writeBackup<Added>(
  data: AsyncIterable<Uint8Array>,
  file: string,
  complete: (draft: string, index: number) => Promise<Added>,
): Promise<WrittenBackup<Added>> {
  const folder = dirname(file);
  await makeFolder(folder);
  const draft = join(await mkdtemp(join(folder, `.${basename(file)}-`)), "draft");
  try {
    await writeDurably(draft, data);
    const backup = await readBackup(createReadStream(draft));
    let stateBytes = 0;
    // It is verified as it is read.
    for await (const chunk of backup.data) stateBytes += chunk.length;
    await refuseToReplace(file, backup);
    const added = await complete(draft, backup.index);
    const earlierAccounts = await keepLargerAccounts(draft, file);
    // The book comes last: newer accounts fit an older book, but older ones lack its customers.
    for (const name of (await readdir(dirname(draft))).toSorted().toReversed())
      await renameFile(join(dirname(draft), name), file + name.slice(basename(draft).length));
    await syncFolder(folder);
    return {
      index: backup.index,
      bytes: (await stat(file)).size,
      stateBytes,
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

/**
 * Accounts hardly ever shrink. If they lose half their size, auth-server has probably started with an empty database, and
 * the earlier file may be the only good copy. Its size is all that can be read without the private key.
 */
async function keepLargerAccounts(draft: string, file: string): Promise<string | undefined> {
  const [next, before] = [secretBeside(draft, "accounts"), secretBeside(file, "accounts")];
  if (!existsSync(next) || !existsSync(before)) return undefined;
  const { size, mtimeMs } = await stat(before);
  if (size <= 2 * (await stat(next)).size) return undefined;
  const kept = `${before}.${Math.round(mtimeMs)}`;
  await writeDurably(kept, createReadStream(before));
  return kept;
}

async function refuseToReplace(file: string, next: OpenedBackup): Promise<void> {
  if (!existsSync(file)) return;
  const advice = "Choose another name, or move that file away";
  if ((await stat(file)).size <= KEY_FILE_BYTES_MAX && (await readFile(file)).includes("AGE-SECRET-KEY-"))
    throw new Error(`${file} holds the private key of backups. ${advice}`);
  const source = createReadStream(file);
  const before = await readBackup(source)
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
