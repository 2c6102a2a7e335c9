// The bytes of a record: the format, the kind, the book's digest afterwards, and then a snapshot or entries.

import { ByteReader } from "../../kernel/base/bytes/byte-reader.ts";
import { ByteWriter } from "../../kernel/base/bytes/byte-writer.ts";
import { trusted } from "../../kernel/base/units.ts";
import type { Contents, JournalEntry } from "../journal.ts";
import { concatenated } from "../snapshot-bytes.ts";
import type { BookStorage } from "./book-storage.ts";

const FORMAT = 1;
const [SNAPSHOT, ENTRIES] = [0, 1];
const DIGEST_LENGTH = 16;

export function snapshotRecord(snapshot: Uint8Array, digest: string): Uint8Array<ArrayBuffer> {
  return concatenated([new ByteWriter().byte(FORMAT).byte(SNAPSHOT).text(digest).take(), snapshot]);
}

export function entriesRecord(entries: readonly JournalEntry[], digest: string): Uint8Array<ArrayBuffer> {
  const to = new ByteWriter().byte(FORMAT).byte(ENTRIES).text(digest).integer(entries.length);
  for (const { index, at, version, command } of entries)
    to.integer(index).integer(at).integer(version).integer(command.length);
  return concatenated([to.take(), ...entries.map(({ command }) => command)]);
}

/** Reads the newest snapshot and what follows it. A crash may have left older records behind. */
export function contentsOf(records: Awaited<ReturnType<BookStorage["read"]>>): Contents {
  for (const { number, bytes } of records) {
    if (!Number.isSafeInteger(number) || !(bytes instanceof Uint8Array))
      throw new Error("read must return a list of { number, bytes }, with a whole number and a Uint8Array");
    if (bytes[0] !== FORMAT)
      throw new Error(`record ${number} is another program's, or from a later release`);
  }
  const [first, ...later] = records.slice(
    Math.max(
      0,
      records.findLastIndex(({ bytes }) => bytes[1] === SNAPSHOT),
    ),
  );
  if (first?.bytes[1] !== SNAPSHOT)
    throw new Error("its snapshot is missing, which is the record with the lowest number");
  const head = new ByteReader(first.bytes.subarray(2));
  let digest = head.text(DIGEST_LENGTH);
  const entries = later.flatMap(({ number, bytes }, place) => {
    const expected = first.number + place + 1;
    if (number !== expected)
      throw new Error(`read has returned record ${number} where record ${expected} belongs`);
    const from = new ByteReader(bytes.subarray(2));
    digest = from.text(DIGEST_LENGTH);
    return readEntries(from);
  });
  return { snapshot: head.rest(), entries, digest };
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
