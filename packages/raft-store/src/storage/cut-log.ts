import type { FileSystem } from "./file-system.ts";
import { aligned, recordAt } from "./record-codec.ts";
import {
  decodeSegmentHeader,
  encodeSegmentHeader,
  SEGMENT_HEADER_BYTES,
  type SegmentHeader,
  segmentName,
  sequenceOf,
} from "./segment.ts";
import { readFile } from "./segment-recovery.ts";
import { StorageDamage } from "./storage-damage.ts";

/**
 * Drops everything from the first unreadable record on. What is left is the log as it was at an earlier moment, so the
 * node has forgotten votes and acknowledged entries. The caller must have removed the durable mark.
 */
export async function cutLog(fileSystem: FileSystem, directory: string): Promise<void> {
  const sequences = (await fileSystem.list(directory)).flatMap((name) => sequenceOf(name) ?? []);
  const pathOf = (sequence: number): string => `${directory}/${segmentName(sequence)}`;
  let last: { readonly header: SegmentHeader; readonly bytes: Buffer; readonly end: number } | undefined;
  for (const sequence of sequences) {
    const bytes = await readFile(fileSystem, pathOf(sequence));
    const header = headerIn(bytes, pathOf(sequence));
    if (header?.sequence !== sequence) break;
    if (last !== undefined && (sequence !== last.header.sequence + 1 || last.end < header.previousEnd)) break;
    last = { header, bytes, end: readableEnd(bytes, header) };
    if (bytes.length < header.fileBytes) break;
  }
  if (last === undefined) return;
  const { header, bytes, end } = last;
  const kept = Buffer.alloc(Math.max(header.fileBytes, end));
  bytes.copy(kept, 0, 0, end);
  encodeSegmentHeader({ ...header, initialDurableEnd: Math.min(header.initialDurableEnd, end) }).copy(kept);
  for (const sequence of sequences)
    if (sequence >= header.sequence) await fileSystem.remove(pathOf(sequence));
  const file = await fileSystem.open(pathOf(header.sequence), "create");
  try {
    await file.write([kept], 0);
    await file.dataSync();
  } finally {
    await file.close();
  }
  await fileSystem.syncDirectory(directory);
}

/** Whether the error is damage, and not the format of a newer release. */
export function isCorruption(error: unknown): boolean {
  return error instanceof StorageDamage && !error.isUnknownFormat;
}

function headerIn(bytes: Buffer, path: string): SegmentHeader | undefined {
  try {
    return decodeSegmentHeader(bytes, path);
  } catch (error) {
    if (isCorruption(error)) return undefined;
    throw error;
  }
}

function readableEnd(bytes: Buffer, { salt }: SegmentHeader): number {
  for (let offset = SEGMENT_HEADER_BYTES; ;) {
    const record = recordAt(bytes, { salt, offset });
    if (record === undefined) return offset;
    offset = aligned(offset + record.length);
  }
}
