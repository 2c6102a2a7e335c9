import { createWriteStream } from "node:fs";
import { mkdtemp, open, rename, rm, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream } from "node:stream/web";
import { readBackup } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";

/**
 * Writes a backup. The file gets its name only when it is complete, verified and durable.
 *
 * @param complete gets the checked draft, and adds what else the backup needs
 * @returns its size, and that of the book in it, both in bytes
 */
export async function writeBackup<Added>(
  data: ReadableStream<Uint8Array>,
  file: string,
  complete: (draft: string) => Promise<Added>,
): Promise<{ readonly bytes: number; readonly stateBytes: number; readonly added: Added }> {
  const folder = dirname(file);
  let stateBytes = 0;
  const draft = join(await mkdtemp(join(folder, `.${basename(file)}-`)), "draft");
  try {
    await pipeline(Readable.fromWeb(data), createWriteStream(draft, { mode: 0o600 }));
    const written = await open(draft, "r+");
    try {
      const { data: chunks } = await readBackup(written.createReadStream({ autoClose: false }));
      // Verified as it is read.
      for await (const chunk of chunks) stateBytes += chunk.length;
      await written.sync();
    } finally {
      await written.close();
    }
    const added = await complete(draft);
    await rename(draft, file);
    const parent = await open(folder, "r");
    try {
      await parent.sync();
    } finally {
      await parent.close();
    }
    return { bytes: (await stat(file)).size, stateBytes, added };
  } catch (error) {
    throw new CommandError(`the backup was not kept: ${(error as Error).message}`, undefined, {
      cause: error,
    });
  } finally {
    await rm(dirname(draft), { recursive: true, force: true });
  }
}
