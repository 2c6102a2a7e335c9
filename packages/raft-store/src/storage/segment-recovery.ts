import type { LogPosition } from "../core/entry.ts";
import { runsOf } from "../core/run-list.ts";
import { logIndex, term } from "../units.ts";
import { DurableMark } from "./durable-mark.ts";
import type { FileSystem } from "./file-system.ts";
import { LogContents } from "./log-contents.ts";
import { highestIndex, type LogRecord } from "./record-codec.ts";
import {
  corrupt,
  decodeSegmentHeader,
  readRecord,
  readSegment,
  segmentName,
  type SegmentHeader,
  sequenceOf,
} from "./segment.ts";
import { SegmentIndex } from "./segment-index.ts";

export interface SegmentRecovery {
  readonly contents: LogContents;
  readonly index: SegmentIndex;
  /** How many records there are in all. */
  readonly records: number;
  /** The segments found, oldest first. */
  readonly segments: readonly SealedSegment[];
  /** The last segment, with all its records. */
  readonly last: { readonly header: SegmentHeader; readonly records: readonly LogRecord[] } | undefined;
  /** The end of the last segment's records that are known to be durable. */
  readonly settledEnd: number;
  /** Where the last write, which may not be durable, started to change the entries. */
  readonly unsettled: { readonly kind: "reset" | "truncate"; readonly after: LogPosition } | undefined;
}

export interface SealedSegment {
  readonly sequence: number;
  /** The highest index of an entry in it, including truncated ones. */
  readonly highest: number;
}

/**
 * Replays every segment in a directory.
 *
 * @throws RaftError `RAFT_STORAGE_CORRUPT`
 */
export async function recoverSegments(fileSystem: FileSystem, directory: string): Promise<SegmentRecovery> {
  const sequences = (await fileSystem.list(directory)).flatMap((name) => sequenceOf(name) ?? []);
  const mark = await DurableMark.read(fileSystem, directory);
  if (mark !== undefined && mark.sequence > (sequences.at(-1) ?? 0)) {
    throw corrupt(`${directory}/${segmentName(mark.sequence)}`, 0, "the last segment is missing");
  }
  const headers: SegmentHeader[] = [];
  for (const [i, sequence] of sequences.entries()) {
    const path = `${directory}/${segmentName(sequence)}`;
    const header = decodeSegmentHeader(await readFile(fileSystem, path, HEADER_READ_BYTES), path);
    if (header.sequence !== sequence)
      throw corrupt(path, 16, `the segment says that it is number ${header.sequence}`);
    if (i > 0 && sequence !== (sequences[i - 1] as number) + 1) {
      throw corrupt(path, 0, `segment ${sequence - 1}, which comes before it, is missing`);
    }
    headers.push(header);
  }
  const contents = new LogContents(headers[0]?.start ?? { index: logIndex(0), term: term(0) });
  const index = new SegmentIndex();
  const segments: SealedSegment[] = [];
  let settledEnd = 0;
  let records = 0;
  let last: SegmentRecovery["last"];
  let unsettled: SegmentRecovery["unsettled"];
  for (const [i, header] of headers.entries()) {
    const path = `${directory}/${segmentName(header.sequence)}`;
    const next = headers[i + 1];
    const known = {
      end: next?.previousEnd,
      durable: mark?.sequence === header.sequence ? mark.end : undefined,
    };
    const bytes = await readFile(fileSystem, path);
    const segment = readSegment(bytes, header, known, path);
    const lastRecords: LogRecord[] = [];
    const { sequence, salt } = header;
    let highest = 0;
    // Decode one record at a time, so that only one record's entries are in memory as objects.
    for (const [n, offset] of segment.offsets.entries()) {
      const end = offset + (segment.lengths[n] as number);
      const record = readRecord(bytes.subarray(offset, end), path, offset);
      if (next === undefined) lastRecords.push(record);
      if (next === undefined && n >= segment.settled) unsettled = withRecord(unsettled, record, contents);
      replay(record, contents, path, offset);
      index.add(record, { sequence, salt, offset, end });
      highest = highestIndex(highest, record);
    }
    segments.push({ sequence, highest });
    settledEnd = segment.settledEnd;
    records += segment.offsets.length;
    last = { header, records: lastRecords };
  }
  return { contents, index, records, segments, last, settledEnd, unsettled };
}

const HEADER_READ_BYTES = 64;

export function replay(record: LogRecord, contents: LogContents, path: string, offset: number): void {
  try {
    switch (record.kind) {
      case "hard-state":
        contents.hardState = record.hardState;
        return;
      case "reset":
        contents.endAt(record.after, false);
        return;
      case "truncate":
        contents.endAt(record.after, true);
        return;
      case "entries":
      case "runs":
        for (const run of runsOf(record.entries)) contents.push(run);
        return;
      default:
        record satisfies never;
    }
  } catch (cause) {
    throw corrupt(path, offset, (cause as Error).message, cause);
  }
}

/** Updates `unsettled` with a record of the last write, before that record is replayed. */
function withRecord(
  current: SegmentRecovery["unsettled"],
  record: LogRecord,
  contents: LogContents,
): SegmentRecovery["unsettled"] {
  switch (record.kind) {
    case "hard-state":
      return current;
    case "reset":
      return record;
    case "truncate":
      return current === undefined ||
        (current.kind === "truncate" && record.after.index < current.after.index)
        ? record
        : current;
    case "entries":
    case "runs":
      return current ?? { kind: "truncate", after: contents.last };
    default:
      return record satisfies never;
  }
}

export async function readFile(
  fileSystem: FileSystem,
  path: string,
  bytesMax = Number.POSITIVE_INFINITY,
): Promise<Buffer> {
  const file = await fileSystem.open(path, "read");
  try {
    const bytes = Buffer.allocUnsafe(Math.min(await file.size(), bytesMax));
    const read = await file.read(bytes, 0);
    if (read !== bytes.length)
      throw corrupt(path, read, `the file ends here, short of its length ${bytes.length}`);
    return bytes;
  } finally {
    await file.close();
  }
}
