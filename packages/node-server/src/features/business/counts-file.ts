// A daybook on disk: lists of numbers, each after its length, and then a hash. The hash also covers the *basis*, a text
// that says what was counted and how. So a file of another basis is refused just as a damaged one is, and no release
// ever reads the file of another.
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { setImmediate } from "node:timers/promises";
import { writeDisposable } from "@quorumbook/raft-store/platform";

const HASH_BYTES = 32;
/** Bets get a turn whenever this much has been hashed. */
const SLICE_BYTES = 1 << 20;

/** The file is disposable, because a power cut costs no more than a new count. */
export async function writeCounts(
  path: string,
  basis: string,
  lists: readonly Float64Array[],
): Promise<void> {
  const parts = lists
    .flatMap((list) => [Float64Array.of(list.length), list])
    .map(({ buffer, byteOffset, byteLength }) => new Uint8Array(buffer, byteOffset, byteLength));
  await writeDisposable(path, [...parts, await hashOf(basis, parts)], { draft: `${path}.new` });
}

/** Returns undefined unless a whole file of this basis can be read. */
export async function readCounts(path: string, basis: string): Promise<Float64Array[] | undefined> {
  const bytes = await readFile(path).catch(() => undefined);
  if (bytes === undefined) return undefined;
  const content = bytes.subarray(0, -HASH_BYTES);
  if (!(await hashOf(basis, [content])).equals(bytes.subarray(-HASH_BYTES))) return undefined;
  const numbers = new Float64Array(
    content.buffer,
    content.byteOffset,
    content.length / Float64Array.BYTES_PER_ELEMENT,
  );
  const lists = [];
  for (let at = 0; at < numbers.length; at += 1 + numbers[at]!)
    lists.push(numbers.subarray(at + 1, at + 1 + numbers[at]!));
  return lists;
}

async function hashOf(basis: string, parts: readonly Uint8Array[]): Promise<Buffer> {
  const hash = createHash("sha256").update(`${basis}\n`);
  for (const part of parts)
    for (let at = 0; at < part.length; at += SLICE_BYTES) {
      hash.update(part.subarray(at, at + SLICE_BYTES));
      await setImmediate();
    }
  return hash.digest();
}
