// The encoding of an entry, on the wire and in the log: index, term, at, session and seq (8 bytes each), type (1), data
// length (4), data. Little-endian.
import { readU32, readU64, writeU32, writeU64 } from "./bytes.ts";
import { ENTRY_TYPES, type Entry, type EntryType } from "../core/entry.ts";
import { logIndex, term, unixMillis } from "../units.ts";

const TYPE_OFFSET = 5 * 8;
const LENGTH_OFFSET = TYPE_OFFSET + 1;

/** Bytes of an entry without its data. */
export const ENTRY_FIXED_BYTES = LENGTH_OFFSET + 4;

/** An entry of an unknown type. It can be neither skipped nor applied, so the node must stop. */
export class UnknownEntryError extends TypeError {
  override readonly name = "UnknownEntryError";
}

export function byteOfType(type: EntryType): number {
  return ENTRY_TYPES.indexOf(type);
}

/** @throws UnknownEntryError if a newer program may have written it */
export function typeOfByte(byte: number | undefined): EntryType {
  const type = ENTRY_TYPES[byte ?? ENTRY_TYPES.length];
  if (type === undefined) throw new UnknownEntryError(`an entry of unknown type ${byte}`);
  return type;
}

/** Writes `entry` at `at`; returns the offset after it. */
export function writeEntry(into: Uint8Array, at: number, entry: Entry): number {
  const { data } = entry;
  writeU64(into, entry.index, at);
  writeU64(into, entry.term, at + 8);
  writeU64(into, entry.at, at + 16);
  writeU64(into, entry.session, at + 24);
  writeU64(into, entry.seq, at + 32);
  into[at + TYPE_OFFSET] = byteOfType(entry.type);
  writeU32(into, data.length, at + LENGTH_OFFSET);
  into.set(data, at + ENTRY_FIXED_BYTES);
  return at + ENTRY_FIXED_BYTES + data.length;
}

/**
 * Reads the entry at `at`; it occupies `ENTRY_FIXED_BYTES` plus its data. Its data are a view of `from`.
 *
 * @throws RangeError if it does not fit into `from`; UnknownEntryError if a newer program may have written it
 */
export function readEntry(from: Uint8Array, at: number): Entry {
  const index = logIndex(readU64(from, at));
  const entryTerm = term(readU64(from, at + 8));
  const stamp = unixMillis(readU64(from, at + 16));
  const session = readU64(from, at + 24);
  const seq = readU64(from, at + 32);
  const length = readU32(from, at + LENGTH_OFFSET);
  const type = typeOfByte(from[at + TYPE_OFFSET]);
  const start = at + ENTRY_FIXED_BYTES;
  if (length > from.length - start) throw new RangeError("the bytes end in the middle of an entry's data");
  // Creating a Buffer costs three times as much as a Uint8Array, and each entry needs a view.
  const data = new Uint8Array(from.buffer, from.byteOffset + start, length);
  return { index, term: entryTerm, at: stamp, type, session, seq, data };
}
