import { createReadStream, createWriteStream, existsSync } from "node:fs";
import { mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { makeFolder, renameFile, syncFolder } from "@quorumbook/raft-store/platform";
import { type OpenedBackup, RaftError, readBackup } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";

export interface WrittenBackup<Added> {
  readonly index: number;
  readonly bytes: number;
  /** The size of the book in it. */
  readonly stateBytes: number;
  readonly added: Added;
}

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
    await pipeline(data, createWriteStream(draft, { mode: 0o600, flush: true }));
    const backup = await readBackup(createReadStream(draft));
    let stateBytes = 0;
    // It is verified as it is read.
    for await (const chunk of backup.data) stateBytes += chunk.length;
    await refuseToReplace(file, backup);
    const added = await complete(draft, backup.index);
    // The book comes last: newer accounts fit an older book, but older ones lack its customers.
    for (const name of (await readdir(dirname(draft))).toSorted().toReversed())
      await renameFile(join(dirname(draft), name), file + name.slice(basename(draft).length));
    await syncFolder(folder);
    return { index: backup.index, bytes: (await stat(file)).size, stateBytes, added };
  } catch (error) {
    throw new CommandError(`the backup was not kept: ${(error as Error).message}`, undefined, {
      cause: error,
    });
  } finally {
    await rm(dirname(draft), { recursive: true, force: true });
  }
}

async function refuseToReplace(file: string, next: OpenedBackup): Promise<void> {
  if (!existsSync(file)) return;
  const source = createReadStream(file);
  const before = await readBackup(source)
    .catch((error: unknown) => {
      // A file whose head cannot be read restores nothing.
      if (error instanceof RaftError) return undefined;
      throw error;
    })
    .finally(() => source.destroy());
  if (before === undefined) return;
  const advice = "Choose another name, or move that file away";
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
