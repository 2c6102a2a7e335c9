// The encoding of a run, on the wire and in the log: index, term, at, session and seq of the first entry (8 bytes
// each), type (1), entry count (4), data lengths (4 each), concatenated data. Little-endian.
import { Run } from "../core/run.ts";
import { logIndex, term, unixMillis } from "../units.ts";
import { readU32, readU64, writeU32, writeU64 } from "./bytes.ts";
import { byteOfType, typeOfByte } from "./entry-codec.ts";

const TYPE_OFFSET = 5 * 8;
const COUNT_OFFSET = TYPE_OFFSET + 1;
const LENGTH_BYTES = 4;

/** The size of a run's header. */
export const RUN_FIXED_BYTES = COUNT_OFFSET + 4;

/** The number of bytes that `writeRun` writes. */
export function encodedRunBytes({ length, allData }: Run): number {
  return RUN_FIXED_BYTES + length * LENGTH_BYTES + allData.length;
}

/** Writes `run` at `at`; returns the offset after it. */
export function writeRun(into: Uint8Array, at: number, run: Run): number {
  const { bounds, length, allData } = run;
  writeU64(into, run.index, at);
  writeU64(into, run.term, at + 8);
  writeU64(into, run.at, at + 16);
  writeU64(into, run.session, at + 24);
  writeU64(into, run.seq, at + 32);
  into[at + TYPE_OFFSET] = byteOfType(run.type);
  writeU32(into, length, at + COUNT_OFFSET);
  let end = at + RUN_FIXED_BYTES;
  for (let i = 0; i < length; i++, end += LENGTH_BYTES)
    writeU32(into, (bounds[i + 1] as number) - (bounds[i] as number), end);
  into.set(allData, end);
  return end + allData.length;
}

/**
 * Reads the run at `at`; it occupies `encodedRunBytes`. Its data are a view of `from`.
 *
 * @throws RangeError if the run is truncated or malformed; UnknownEntryError if a newer program may have written it
 */
export function readRun(from: Uint8Array, at: number): Run {
  const length = readU32(from, at + COUNT_OFFSET);
  const head = {
    index: logIndex(readU64(from, at)),
    term: term(readU64(from, at + 8)),
    at: unixMillis(readU64(from, at + 16)),
    session: readU64(from, at + 24),
    seq: readU64(from, at + 32),
    type: typeOfByte(from[at + TYPE_OFFSET]),
  };
  if (length === 0 || (length > 1 && head.type !== "command"))
    throw new RangeError(`a run of ${length} entries of type ${head.type}`);
  const start = at + RUN_FIXED_BYTES + length * LENGTH_BYTES;
  // Checked first, so that a corrupt count cannot allocate billions of entries.
  if (start > from.length) throw new RangeError("the bytes end in the middle of a run");
  const bounds = [0];
  let end = 0;
  for (let i = 0; i < length; i++) {
    end += readU32(from, at + RUN_FIXED_BYTES + i * LENGTH_BYTES);
    bounds.push(end);
  }
  if (end > from.length - start) throw new RangeError("the bytes end in the middle of a run's data");
  // Throws if the last index is not a safe integer.
  logIndex(head.index + length);
  return new Run(head, new Uint8Array(from.buffer, from.byteOffset + start, end), bounds);
}
