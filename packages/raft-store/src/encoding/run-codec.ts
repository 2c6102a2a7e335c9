// A run of entries as bytes, on the wire and in the log alike: index, term, at, session and seq of the first (8 bytes each),
// their type (1), how many they are (4), the length of each one's data (4 each), and the data of all. Little-endian.
import { Run } from "../core/run.ts";
import { logIndex, term, unixMillis } from "../units.ts";
import { readU32, readU64, writeU32, writeU64 } from "./bytes.ts";
import { byteOfType, typeOfByte } from "./entry-codec.ts";

const TYPE_OFFSET = 5 * 8;
const COUNT_OFFSET = TYPE_OFFSET + 1;
const LENGTH_BYTES = 4;

/** Bytes of a run without what each of its entries adds. */
export const RUN_FIXED_BYTES = COUNT_OFFSET + 4;

/** How long `writeRun` makes it. */
export function encodedRunBytes({ length, allData }: Run): number {
  return RUN_FIXED_BYTES + length * LENGTH_BYTES + allData.length;
}

/** Writes `run` at `at`; returns the offset behind it. */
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
  for (let place = 0; place < length; place++, end += LENGTH_BYTES)
    writeU32(into, (bounds[place + 1] as number) - (bounds[place] as number), end);
  into.set(allData, end);
  return end + allData.length;
}

/**
 * Reads the run at `at`; the next one is `encodedRunBytes` further on. Its data are a view of `from`.
 *
 * @throws RangeError if the run is cut or malformed; UnknownEntryError if a newer program may have written it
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
  // Checked first, so that a few false bytes cannot ask for billions of entries.
  if (start > from.length) throw new RangeError("the bytes end in the middle of a run");
  const bounds = [0];
  let end = 0;
  for (let place = 0; place < length; place++) {
    end += readU32(from, at + RUN_FIXED_BYTES + place * LENGTH_BYTES);
    bounds.push(end);
  }
  if (end > from.length - start) throw new RangeError("the bytes end in the middle of a run's data");
  // Beyond it numbers are not exact.
  logIndex(head.index + length);
  return new Run(head, new Uint8Array(from.buffer, from.byteOffset + start, end), bounds);
}
