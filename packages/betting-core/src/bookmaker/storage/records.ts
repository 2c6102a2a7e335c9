// The bytes of a record: the format, the kind, the book's digest afterwards, and then a snapshot or entries.
// A record that would be too large is stored as consecutive parts, and counts only once all of them are there.

import { ByteReader } from "../../kernel/base/bytes/byte-reader.ts";
import { ByteWriter } from "../../kernel/base/bytes/byte-writer.ts";
import { trusted } from "../../kernel/base/units.ts";
import type { Contents, JournalEntry } from "../journal.ts";
import { BYTES_MAX } from "../record-sizes.ts";
import { joined } from "../../kernel/base/bytes/byte-strings.ts";
import { slicesOf } from "../snapshot-bytes.ts";
import type { BookStorage } from "./book-storage.ts";

const FORMAT = 1;
const [SNAPSHOT, ENTRIES] = [0, 1];
const DIGEST_LENGTH = 16;
/** A part has this byte, its place from 0 on, the number of parts, and a slice of the record. */
const PART_FORMAT = 2;
const PART_HEAD_BYTES_MAX = 16;

export type Stored = Awaited<ReturnType<BookStorage["read"]>>;
export type StoredRecord = Stored[number];

export function snapshotRecord(snapshot: Uint8Array, digest: string): Uint8Array<ArrayBuffer> {
  return joined([new ByteWriter().byte(FORMAT).byte(SNAPSHOT).text(digest).take(), snapshot]);
}

export function entriesRecord(entries: readonly JournalEntry[], digest: string): Uint8Array<ArrayBuffer> {
  const to = new ByteWriter().byte(FORMAT).byte(ENTRIES).text(digest).integer(entries.length);
  for (const { index, at, version, command } of entries)
    to.integer(index).integer(at).integer(version).integer(command.length);
  return joined([to.take(), ...entries.map(({ command }) => command)]);
}

/** Yields what is stored for a record: the record itself, or its parts. */
export function* partsOf(record: Uint8Array<ArrayBuffer>): Generator<Uint8Array<ArrayBuffer>, void> {
  if (record.length <= BYTES_MAX.record) {
    yield record;
    return;
  }
  const slices = slicesOf(record, BYTES_MAX.record - PART_HEAD_BYTES_MAX);
  for (const [place, slice] of slices.entries())
    yield joined([new ByteWriter().byte(PART_FORMAT).integer(place).integer(slices.length).take(), slice]);
}

/** @returns undefined for a part */
export function digestOf(record: Uint8Array): string | undefined {
  return record[0] === FORMAT ? new ByteReader(record.subarray(2)).text(DIGEST_LENGTH) : undefined;
}

/** The newest complete snapshot in a list of records, if there is one, and what follows it. */
export interface Tail {
  readonly snapshot: Uint8Array | undefined;
  /** The entries of each record, with the number of its last part. */
  readonly batches: readonly { readonly number: number; readonly entries: readonly JournalEntry[] }[];
  /** The digest of the book after all that, or undefined if no record is complete. */
  readonly digest: string | undefined;
  /** The parts after the last complete record. Their writer may still add the rest. */
  readonly incomplete: Stored;
}

/**
 * Reads a whole storage. A crash may have left older records and incomplete sets of parts.
 *
 * @returns undefined if no book was ever stored completely
 */
export function contentsOf(stored: Stored): Contents | undefined {
  const { snapshot, batches, digest } = tailOf(stored, 0);
  if (snapshot === undefined || digest === undefined) return undefined;
  return { snapshot, entries: batches.flatMap(({ entries }) => entries), digest };
}

/** Whether a whole storage has more than the first parts of a book that was never stored completely. */
export function hasCompleteRecord(stored: Stored): boolean {
  return completeRecords(stored).next().done !== true;
}

/** @param after the reader has applied the records up to this number. Without a snapshot, the list must continue from there */
export function tailOf(stored: Stored, after: number): Tail {
  const records = [...completeRecords(stored)];
  const newest = records.findLastIndex(({ kind }) => kind === SNAPSHOT);
  const first = records[newest];
  const isContinuous = (): boolean => stored.every(({ number }, at) => number === after + at + 1);
  if (first === undefined && ((after === 0 && records.length > 0) || !isContinuous()))
    throw new Error("its snapshot is missing, which is the record with the lowest number");
  for (let at = (first?.start ?? 0) + 1; at < stored.length; at++) {
    const [number, expected] = [stored[at]!.number, stored[at - 1]!.number + 1];
    if (number !== expected)
      throw new Error(`read has returned record ${number} where record ${expected} belongs`);
  }
  let digest: string | undefined;
  const bodyOf = ({ slices }: CompleteRecord): ByteReader => {
    const from = new ByteReader((slices.length === 1 ? slices[0]! : joined(slices)).subarray(2));
    digest = from.text(DIGEST_LENGTH);
    return from;
  };
  const endOf = (record: CompleteRecord | undefined): number =>
    record === undefined ? 0 : record.start + record.slices.length;
  const snapshot = first && bodyOf(first).rest();
  const batches = records
    .slice(newest + 1)
    .map((record) => ({ number: stored[endOf(record) - 1]!.number, entries: readEntries(bodyOf(record)) }));
  return { snapshot, batches, digest, incomplete: stored.slice(endOf(records.at(-1))) };
}

interface CompleteRecord {
  /** Where it begins in the stored list. */
  readonly start: number;
  readonly kind: number | undefined;
  readonly slices: readonly Uint8Array[];
}

function* completeRecords(stored: Stored): Generator<CompleteRecord, void> {
  let slices: Uint8Array[] = [];
  for (const [at, { number, bytes }] of stored.entries()) {
    if (!Number.isSafeInteger(number) || !(bytes instanceof Uint8Array))
      throw new Error("read must return a list of { number, bytes }, with a whole number and a Uint8Array");
    const from = new ByteReader(bytes.subarray(1));
    const [place, count, slice] =
      bytes[0] === PART_FORMAT ? [from.integer(), from.integer(), from.rest()] : [0, 1, bytes];
    // Only an interrupted deletion leaves a part without the one before it, and that leaves a gap in the numbers too.
    const follows = stored[at - 1]?.number === number - 1;
    const isSound = place === 0 ? slice[0] === FORMAT : !follows || stored[at - 1]!.bytes[0] === PART_FORMAT;
    if (!isSound) throw new Error(`record ${number} is another program's, or from a later release`);
    if (place === 0 || !follows) slices = [];
    if (place !== slices.length) continue;
    if (slices.push(slice) === count)
      yield { start: at - place, kind: slices[0]![1], slices: slices.splice(0) };
  }
}

function readEntries(from: ByteReader): JournalEntry[] {
  const heads: (Omit<JournalEntry, "command"> & { readonly length: number })[] = [];
  for (let left = from.integer(); left > 0; left--)
    heads.push({
      index: trusted(from.integer()),
      at: trusted(from.integer()),
      version: from.integer(),
      length: from.integer(),
    });
  const commands = from.rest();
  let end = 0;
  return heads.map(({ length, index, at, version }) => ({
    index,
    at,
    version,
    command: commands.subarray(end, (end += length)),
  }));
}
