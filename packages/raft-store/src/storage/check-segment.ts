import { type FileSystem, openUncached } from "./file-system.ts";
import { aligned, recordAt } from "./record-codec.ts";
import {
  corrupt,
  decodeSegmentHeader,
  requireLength,
  SEGMENT_HEADER_BYTES,
  type SegmentHeader,
} from "./segment.ts";

const SLICE_BYTES = 256 << 10;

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
  const file = await openUncached(fileSystem, path);
  try {
    const whole = Buffer.allocUnsafe(end);
    let bytes = whole.subarray(0, 0);
    const readMore = async (): Promise<boolean> => {
      const read = await file.read(whole.subarray(bytes.length, bytes.length + SLICE_BYTES), bytes.length);
      bytes = whole.subarray(0, bytes.length + read);
      await pause(read);
      return read > 0;
    };
    await readMore();
    const header = decodeSegmentHeader(bytes, path);
    requireLength(await file.size(), header, path);
    for (let offset = SEGMENT_HEADER_BYTES; offset < end;) {
      const found = recordAt(bytes, { salt: header.salt, offset });
      if (found !== undefined) offset = aligned(offset + found.length);
      else if (!(await readMore())) throw corrupt(path, offset, "a record that was written here is damaged");
    }
    return header;
  } finally {
    await file.close();
  }
}
