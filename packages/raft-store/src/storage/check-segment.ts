import type { FileSystem } from "./file-system.ts";
import { RECORD_ALIGNMENT, recordAt } from "./record-codec.ts";
import { corrupt, decodeSegmentHeader, SEGMENT_HEADER_BYTES, type SegmentHeader } from "./segment.ts";
import { readFile } from "./segment-recovery.ts";

const SLICE_BYTES = 128 << 10;

/**
 * Checks a segment of an open log, up to the end of its durable records.
 *
 * @param pause is awaited after each slice
 * @throws RaftError `RAFT_STORAGE_CORRUPT`; Error of the file system if the file is gone
 */
export async function checkSegment(
  fileSystem: FileSystem,
  path: string,
  end: number,
  pause: (bytes: number) => Promise<void>,
): Promise<SegmentHeader> {
  const bytes = await readFile(fileSystem, path, end);
  const header = decodeSegmentHeader(bytes, path);
  for (let offset = SEGMENT_HEADER_BYTES, pausedAt = 0; offset < end; ) {
    const found = recordAt(bytes, { salt: header.salt, offset });
    if (found === undefined) throw corrupt(path, offset, "a record that was written here is damaged");
    offset = Math.ceil((offset + found.length) / RECORD_ALIGNMENT) * RECORD_ALIGNMENT;
    if (offset - pausedAt < SLICE_BYTES) continue;
    await pause(offset - pausedAt);
    pausedAt = offset;
  }
  return header;
}
