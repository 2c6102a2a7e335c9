// An entry that has failed, and the book before it, in one file: gzip of a line of JSON and a snapshot.
// A node keeps such files with the real texts. A bug report has the same form, with aliases.
import { createReadStream } from "node:fs";
import type { FileHandle } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { createGunzip, createGzip } from "node:zlib";
import type { Entry } from "@quorumbook/betting-core";
import { writeDurably } from "@quorumbook/raft-store/platform";

const FORMAT = "quorumbook failure 1";

export interface FailureHead {
  /** The release that has written the file. */
  readonly release: string;
  readonly entry: Entry;
  /** Its bytes in the log, in base64. */
  readonly command: string;
}

/** The file appears whole or not at all, and only its owner may read it. */
export async function writeFailureFile(
  path: string,
  head: FailureHead,
  snapshot: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): Promise<void> {
  const draft = `${path}.draft`;
  async function* content(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(`${JSON.stringify({ format: FORMAT, ...head })}\n`);
    yield* snapshot;
  }
  const pack = (file: FileHandle) =>
    pipeline(content, createGzip({ level: 1 }), async (packed: AsyncIterable<Uint8Array>) => {
      for await (const chunk of packed) await file.appendFile(chunk);
    });
  await writeDurably(path, pack, { draft });
}

/** @returns undefined if the file is damaged or of another kind */
export async function readFailureFile(
  path: string,
): Promise<{ readonly head: FailureHead; readonly snapshot: Uint8Array } | undefined> {
  try {
    const unpacked = createGunzip();
    const [bytes] = await Promise.all([buffer(unpacked), pipeline(createReadStream(path), unpacked)]);
    const end = bytes.indexOf("\n");
    const head = JSON.parse(bytes.toString("utf8", 0, end)) as (FailureHead & { format?: string }) | null;
    return head?.format === FORMAT ? { head, snapshot: bytes.subarray(end + 1) } : undefined;
  } catch (error) {
    if (error instanceof Error && "syscall" in error) throw error;
    return undefined;
  }
}
