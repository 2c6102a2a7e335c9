// One chunk of a snapshot: a header, a payload, a checksum over both.
//
//   0  magic "QBSN"   4  version   5  section   6  zero (2)   8  number of the chunk   12  length of the payload
//   16 payload        16 + length  checksum, 8 bytes
//
// All numbers little-endian.

import { joined } from "../base/bytes/byte-strings.ts";
import { CodecError } from "../base/errors.ts";
import { Hasher } from "../base/hash/hasher.ts";
import { TAG } from "../base/tags.ts";
import { BOOK_VERSION, SNAPSHOT_FORMATS } from "../base/versions.ts";

const SNAPSHOT_VERSION = SNAPSHOT_FORMATS[BOOK_VERSION] as number;
const SNAPSHOT_VERSION_OLDEST = 7;
/** All chunks but the first stay below 64 KiB, header and checksum included. */
export const CHUNK_BYTES_MAX = 65_536;
const HEADER_BYTES = 16;
const CHECKSUM_BYTES = 8;
export const PAYLOAD_BYTES_MAX: number = CHUNK_BYTES_MAX - HEADER_BYTES - CHECKSUM_BYTES;
/** The first chunk lists the settlements whose rows are being written. This is room for more than 100 000. */
const FIRST_PAYLOAD_BYTES_MAX = 64 << 20;
/** "QBSN" */
const MAGIC = 0x4e53_4251;

export interface Chunk {
  readonly version: number;
  readonly section: number;
  readonly payload: Uint8Array;
}

/**
 * @param parts of the payload: copied once, so that a snapshot of a large book makes little garbage
 * @throws CodecError if the reader would refuse the chunk
 */
export function encodeChunk(
  version: number,
  number: number,
  section: number,
  ...parts: readonly Uint8Array[]
): Uint8Array<ArrayBuffer> {
  let length = 0;
  for (const part of parts) length += part.length;
  checkLength(number, length);
  const end = HEADER_BYTES + length;
  const bytes = new Uint8Array(end + CHECKSUM_BYTES);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, MAGIC, true);
  view.setUint8(4, version);
  view.setUint8(5, section);
  view.setUint32(8, number, true);
  view.setUint32(12, length, true);
  let at = HEADER_BYTES;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  const checksum = checksumOf(bytes.subarray(0, end));
  view.setInt32(end, checksum.low, true);
  view.setInt32(end + 4, checksum.high, true);
  return bytes;
}

/** Finds the chunks in a stream of bytes, however it is split. A payload is valid until the next one is read. */
export async function* decodeChunks(
  source: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<Chunk> {
  let number = 0;
  let pending: Uint8Array[] = [];
  /** The pending bytes are not parsed again until this many more have come. */
  let lacking = 0;
  for await (const next of source) {
    lacking -= next.length;
    // The source may reuse its buffer, so what stays pending is copied. `Buffer.slice` would not copy.
    if (lacking > 0) {
      pending.push(new Uint8Array(next));
      continue;
    }
    let bytes = pending.length === 0 ? next : joined([...pending, next]);
    for (;;) {
      const length = lengthOf(bytes, number);
      const end = length === undefined ? HEADER_BYTES : HEADER_BYTES + length + CHECKSUM_BYTES;
      lacking = end - bytes.length;
      if (lacking > 0) break;
      yield decodeChunk(bytes.subarray(0, end), number++);
      bytes = bytes.subarray(end);
    }
    pending = bytes.length === 0 ? [] : [new Uint8Array(bytes)];
  }
  if (pending.some(({ length }) => length > 0))
    throw new CodecError("CODEC_TRUNCATED", `the snapshot ends inside chunk ${number}`);
}

/** Writer and reader share this bound. */
function checkLength(number: number, length: number): void {
  const most = number === 0 ? FIRST_PAYLOAD_BYTES_MAX : PAYLOAD_BYTES_MAX;
  if (length > most)
    throw new CodecError("CODEC_MALFORMED", `chunk ${number} has ${length} bytes, and may have ${most}`);
}

/** Length of the payload that the pending bytes begin with; undefined if the header is not yet whole. */
function lengthOf(pending: Uint8Array, number: number): number | undefined {
  if (pending.length < HEADER_BYTES) return undefined;
  const view = new DataView(pending.buffer, pending.byteOffset, pending.byteLength);
  if (view.getUint32(0, true) !== MAGIC) throw new CodecError("CODEC_MALFORMED", "not a chunk of a snapshot");
  const version = view.getUint8(4);
  if (version < SNAPSHOT_VERSION_OLDEST || version > SNAPSHOT_VERSION) {
    throw new CodecError(
      "CODEC_VERSION",
      `a snapshot of version ${version}; ${SNAPSHOT_VERSION_OLDEST} to ${SNAPSHOT_VERSION} are known here`,
    );
  }
  const length = view.getUint32(12, true);
  checkLength(number, length);
  return length;
}

function decodeChunk(bytes: Uint8Array, expected: number): Chunk {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const end = bytes.length - CHECKSUM_BYTES;
  const checksum = checksumOf(bytes.subarray(0, end));
  if (view.getInt32(end, true) !== checksum.low || view.getInt32(end + 4, true) !== checksum.high) {
    throw new CodecError("CODEC_CHECKSUM", `chunk ${expected} is damaged`);
  }
  const number = view.getUint32(8, true);
  if (number !== expected)
    throw new CodecError("CODEC_MALFORMED", `chunk ${number} came as number ${expected}`);
  return { version: view.getUint8(4), section: view.getUint8(5), payload: bytes.subarray(HEADER_BYTES, end) };
}

const hasher = new Hasher();

/** The result is valid until the next call. */
function checksumOf(bytes: Uint8Array): Pick<Hasher, "low" | "high"> {
  return hasher.start(TAG.chunk).bytes(bytes).finish();
}
