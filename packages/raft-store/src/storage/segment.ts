import { readU32, readU64, writeU64 } from "../encoding/bytes.ts";
import { checksum } from "../encoding/checksum.ts";
import type { LogPosition } from "../core/entry.ts";
import { unknownVersion } from "../errors.ts";
import { logIndex, term } from "../units.ts";
import {
  decodeRecord,
  DURABLE_OFFSET,
  type LogRecord,
  RECORD_ALIGNMENT,
  RECORD_HEADER_BYTES,
  recordAt,
} from "./record-codec.ts";
import { StorageDamage } from "./storage-damage.ts";

/**
 * A segment is one file of the log: this header, then records, then zeros. Header, version 4, little-endian:
 *
 * | offset | bytes | |
 * | ---: | ---: | --- |
 * | 0 | 8 | "QBRAFTLG" |
 * | 8 | 4 | CRC-32 of the rest of the header |
 * | 12 | 4 | version |
 * | 16 | 8 | sequence number of the segment: 1, 2, 3 … |
 * | 24 | 4 | salt of the records' checksums |
 * | 28 | 4 | where the records of the segment before it end |
 * | 32 | 8 + 8 | index and term of the log's end when the segment was created |
 * | 48 | 4 | up to here the segment was on the disk before it was renamed into place |
 * | 52 | 4 | length of the file: it is never made shorter |
 * | 56 | 8 | 0 |
 *
 * Older versions have the same header, and are read but never written. Version 3 has records of version 2, without runs,
 * and version 2 has records of version 1.
 */
export interface SegmentHeader {
  readonly version: number;
  readonly sequence: number;
  readonly salt: number;
  readonly previousEnd: number;
  readonly start: LogPosition;
  readonly initialDurableEnd: number;
  readonly fileBytes: number;
}

export const SEGMENT_HEADER_BYTES = 64;
const MAGIC = Buffer.from("QBRAFTLG", "latin1");
/** The format version of a new log. */
export const SEGMENT_VERSION = 4;
const OLDEST_VERSION = 2;

export function segmentName(sequence: number): string {
  return `${String(sequence).padStart(12, "0")}.log`;
}

/** The sequence number in a segment's file name, or undefined if it is the name of something else. */
export function sequenceOf(name: string): number | undefined {
  const digits = /^(\d{12})\.log$/.exec(name)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

export function encodeSegmentHeader(header: SegmentHeader): Buffer {
  const bytes = Buffer.alloc(SEGMENT_HEADER_BYTES);
  MAGIC.copy(bytes);
  bytes.writeUInt32LE(header.version, 12);
  writeU64(bytes, header.sequence, 16);
  bytes.writeUInt32LE(header.salt, 24);
  bytes.writeUInt32LE(header.previousEnd, 28);
  writeU64(bytes, header.start.index, 32);
  writeU64(bytes, header.start.term, 40);
  bytes.writeUInt32LE(header.initialDurableEnd, 48);
  bytes.writeUInt32LE(header.fileBytes, 52);
  bytes.writeUInt32LE(checksum([bytes.subarray(12)]), 8);
  return bytes;
}

/**
 * @throws RaftError `RAFT_STORAGE_CORRUPT`: a crash cannot cause this, because a segment is renamed into place only
 *   when its header is durable
 */
export function decodeSegmentHeader(bytes: Buffer, path: string): SegmentHeader {
  const whole = bytes.length >= SEGMENT_HEADER_BYTES && MAGIC.equals(bytes.subarray(0, MAGIC.length));
  if (!whole || checksum([bytes.subarray(12, SEGMENT_HEADER_BYTES)]) !== bytes.readUInt32LE(8)) {
    throw corrupt(path, 0, "the segment's header is damaged");
  }
  const version = bytes.readUInt32LE(12);
  if (version < OLDEST_VERSION || version > SEGMENT_VERSION) {
    const cause = unknownVersion(version);
    throw corrupt(path, 12, cause.message, cause);
  }
  return {
    version,
    sequence: readU64(bytes, 16),
    salt: bytes.readUInt32LE(24),
    previousEnd: bytes.readUInt32LE(28),
    start: { index: logIndex(readU64(bytes, 32)), term: term(readU64(bytes, 40)) },
    initialDurableEnd: bytes.readUInt32LE(48),
    fileBytes: bytes.readUInt32LE(52),
  };
}

/** The locations of a segment's intact records. */
export interface SegmentContents {
  /** Where each of them begins. */
  readonly offsets: readonly number[];
  readonly lengths: readonly number[];
  /** How many records precede the last write, and so are known to be durable. */
  readonly settled: number;
  /** The end offset of those records. */
  readonly settledEnd: number;
}

/**
 * Finds a segment's records.
 *
 * @param known.end where they end, according to the next segment; undefined for the last segment, whose last write may
 *   be torn
 * @param known.durable the durable end according to the mark file
 * @throws RaftError `RAFT_STORAGE_CORRUPT`, with file and offset, if durable data are damaged
 */
export function readSegment(
  bytes: Buffer,
  header: SegmentHeader,
  known: { readonly end?: number | undefined; readonly durable?: number | undefined },
  path: string,
): SegmentContents {
  requireLength(bytes.length, header, path);
  const offsets: number[] = [];
  const lengths: number[] = [];
  let settled = 0;
  let settledEnd = SEGMENT_HEADER_BYTES;
  let durable = header.initialDurableEnd;
  let offset = SEGMENT_HEADER_BYTES;
  const limit = known.end ?? bytes.length;
  while (offset < limit) {
    const found = recordAt(bytes, { salt: header.salt, offset });
    if (found === undefined) break;
    if (found.durable > durable) {
      durable = found.durable;
      settled = offsets.length;
      settledEnd = offset;
    }
    offsets.push(offset);
    lengths.push(found.length);
    offset = Math.ceil((offset + found.length) / RECORD_ALIGNMENT) * RECORD_ALIGNMENT;
  }
  const mustReach =
    known.end ?? Math.max(durable, known.durable ?? 0, highestMarkAfter(bytes, header.salt, offset));
  if (offset < mustReach) {
    throw corrupt(path, offset, `no valid record, although the file was written up to ${mustReach}`);
  }
  return { offsets, lengths, settled, settledEnd };
}

/** @throws RaftError `RAFT_STORAGE_CORRUPT` if the file was cut */
export function requireLength(length: number, { fileBytes }: SegmentHeader, path: string): void {
  if (length < fileBytes)
    throw corrupt(path, length, `the file ends here, but should have ${fileBytes} bytes`);
}

/** Reads the bytes of one intact record. @throws RaftError `RAFT_STORAGE_CORRUPT` if this program does not know it */
export function readRecord(bytes: Buffer, path: string, offset: number): LogRecord {
  try {
    return decodeRecord(bytes, 0, bytes.length);
  } catch (cause) {
    throw corrupt(path, offset, "the record cannot be read", cause);
  }
}

/**
 * The highest durable mark in the intact records after `from`, and at least `from`. The remains of a torn write never
 * have a mark beyond the start of that write.
 */
function highestMarkAfter(bytes: Buffer, salt: number, from: number): number {
  let largest = from;
  for (let offset = from; offset + RECORD_HEADER_BYTES <= bytes.length; offset += RECORD_ALIGNMENT) {
    // A cheap filter before the checksum. It skips the zeros that fill most of the tail, and most remains of a torn
    // write. Read as lengths, those would cause megabytes of checksumming every eight bytes.
    if (readU32(bytes, offset + DURABLE_OFFSET) <= largest) continue;
    const found = recordAt(bytes, { salt, offset });
    if (found !== undefined) largest = found.durable;
  }
  return largest;
}

export function corrupt(path: string, offset: number, what: string, cause?: unknown): StorageDamage {
  return new StorageDamage(path, offset, what, { cause });
}
