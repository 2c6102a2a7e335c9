// Checks that a snapshot can be read, without building a book from it.

import { checkChunks } from "./kernel/base/arguments.ts";
import { ByteReader } from "./kernel/base/bytes/byte-reader.ts";
import { CodecError } from "./kernel/base/errors.ts";
import { decodeChunks } from "./kernel/snapshot/snapshot-chunk.ts";
import { SECTION } from "./kernel/snapshot/snapshot-header.ts";

/**
 * Reads all chunks with the reader of `restoreBook`: their lengths, order and checksums, the header and the end. It keeps
 * one chunk in memory. It does not compute the digest of the rows.
 *
 * @throws CodecError if the bytes are damaged, missing, out of order, or of an unknown version
 */
export async function verifySnapshot(
  source: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): Promise<void> {
  checkChunks(source);
  let last: number | undefined;
  for await (const { section, payload } of decodeChunks(source)) {
    if (last === SECTION.end || (last === undefined) !== (section === SECTION.header))
      throw new CodecError("CODEC_MALFORMED", "a snapshot must have one header at its start, and one end");
    if (section === SECTION.header || section === SECTION.end)
      JSON.parse(new ByteReader(payload).text(payload.length));
    last = section;
  }
  if (last !== SECTION.end) throw new CodecError("CODEC_TRUNCATED", "the snapshot is incomplete");
}
