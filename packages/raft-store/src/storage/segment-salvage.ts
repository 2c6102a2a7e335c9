// Opens a log whose damage lies wholly before the snapshot. That needs proof of two things, from the records after the
// last damaged place: they continue the snapshot, and they state the term and the vote.
import type { LogPosition } from "../core/entry.ts";
import { runsOf } from "../core/run-list.ts";
import { logIndex } from "../units.ts";
import { DurableMark } from "./durable-mark.ts";
import type { FileSystem } from "./file-system.ts";
import { LogContents } from "./log-contents.ts";
import { aligned, type LogRecord, recordAt } from "./record-codec.ts";
import {
  decodeSegmentHeader,
  readRecord,
  SEGMENT_HEADER_BYTES,
  type SegmentHeader,
  segmentName,
  sequenceOf,
} from "./segment.ts";
import { SegmentIndex } from "./segment-index.ts";
import { readFile, recoverSegments, replay, type SegmentRecovery } from "./segment-recovery.ts";
import { StorageDamage } from "./storage-damage.ts";

/**
 * Like `recoverSegments`, but passes over damage that the snapshot covers, and names it in `covered`.
 *
 * @param snapshot every byte of it must have been checked
 */
export async function recoverOrSalvage(
  fileSystem: FileSystem,
  directory: string,
  snapshot: LogPosition | undefined,
): Promise<SegmentRecovery & { readonly covered?: StorageDamage }> {
  try {
    return await recoverSegments(fileSystem, directory);
  } catch (damage) {
    if (!(damage instanceof StorageDamage)) throw damage;
    const salvaged = await salvage(fileSystem, directory, snapshot).catch(unlessDamage);
    if (salvaged === undefined) throw damage;
    const { index } = salvaged.contents.base;
    if (snapshot === undefined || index > snapshot.index) throw damage.coveredFrom(index);
    return { ...salvaged, covered: damage };
  }
}

function unlessDamage(error: unknown): undefined {
  if (!(error instanceof StorageDamage)) throw error;
}

/** The log after the last damaged place, if that states the term and the vote. */
async function salvage(
  fileSystem: FileSystem,
  directory: string,
  snapshot: LogPosition | undefined,
): Promise<SegmentRecovery | undefined> {
  const sequences = (await fileSystem.list(directory)).flatMap((name) => sequenceOf(name) ?? []);
  const mark = await DurableMark.read(fileSystem, directory);
  const newest = sequences.at(-1);
  if (newest === undefined || (mark?.sequence ?? 0) > newest) return undefined;
  let records: LogRecord[] = [];
  let next: SegmentHeader | undefined;
  let last: { header: SegmentHeader; end: number } | undefined;
  for (let sequence = newest; sequences.includes(sequence); sequence--) {
    const path = `${directory}/${segmentName(sequence)}`;
    const bytes = await readFile(fileSystem, path).catch(unlessDamage);
    const header = bytes && headerOf(bytes, path, sequence);
    if (bytes === undefined || header === undefined) break;
    const tail = soundTail(
      bytes,
      header,
      next?.previousEnd,
      mark?.sequence === sequence ? mark.end : 0,
      path,
    );
    if (tail === undefined) break;
    last ??= { header, end: tail.end };
    records = [...tail.records, ...records];
    if (!tail.isWhole) return rebuild(records, last);
    next = header;
  }
  // The damage ends where a segment begins.
  return next && last && rebuild([{ kind: "reset", after: next.start }, ...records], last);

  function rebuild(
    after: readonly LogRecord[],
    { header, end }: { header: SegmentHeader; end: number },
  ): SegmentRecovery | undefined {
    const contents = contentsOf(after, snapshot, directory);
    return (
      contents && {
        contents,
        index: new SegmentIndex(),
        records: after.length,
        segments: sequences.map((sequence) => ({ sequence, highest: 0 })),
        last: { header, records: [] },
        settledEnd: end,
        unsettled: undefined,
      }
    );
  }
}

function headerOf(bytes: Buffer, path: string, sequence: number): SegmentHeader | undefined {
  try {
    const header = decodeSegmentHeader(bytes, path);
    return header.sequence === sequence && bytes.length >= header.fileBytes ? header : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The records after a segment's last damaged place. Undefined if the damage reaches the segment's end.
 *
 * @param sealedEnd undefined for the newest segment, whose last write may be torn
 */
function soundTail(
  bytes: Buffer,
  { salt, initialDurableEnd }: SegmentHeader,
  sealedEnd: number | undefined,
  markedEnd: number,
  path: string,
): { readonly records: LogRecord[]; readonly end: number; readonly isWhole: boolean } | undefined {
  const found: { offset: number; length: number }[] = [];
  let durable = Math.max(initialDurableEnd, markedEnd);
  for (let offset = SEGMENT_HEADER_BYTES; offset < (sealedEnd ?? bytes.length);) {
    const record = recordAt(bytes, { salt, offset });
    if (record !== undefined) found.push({ offset, length: record.length });
    durable = Math.max(durable, record?.durable ?? 0);
    offset = aligned(offset + (record?.length ?? 1));
  }
  const mustReach = sealedEnd ?? durable;
  let [end, isWhole] = [SEGMENT_HEADER_BYTES, true];
  let records: LogRecord[] = [];
  for (const { offset, length } of found) {
    // A hole in what was never known to be durable is the end of a torn write.
    if (offset > end && end >= mustReach) break;
    if (offset > mustReach && offset > end) return undefined;
    if (offset > end) [records, isWhole] = [[], false];
    records.push(readRecord(bytes.subarray(offset, offset + length), path, offset));
    end = aligned(offset + length);
  }
  return end < mustReach ? undefined : { records, end, isWhole };
}

function contentsOf(
  records: readonly LogRecord[],
  snapshot: LogPosition | undefined,
  directory: string,
): LogContents | undefined {
  // A lost vote could be given twice.
  if (!records.some(({ kind }) => kind === "hard-state")) return undefined;
  const place = records.findIndex(({ kind }) => kind !== "hard-state");
  const first = records[place];
  if (first === undefined || first.kind === "hard-state") return undefined;
  const rest = [...records];
  let base: LogPosition;
  if ("after" in first) base = first.after;
  else {
    const { index, term } = runsOf(first.entries)[0] as LogPosition;
    // The term of the entry before is lost. One leader wrote all entries of a term, so an equal term proves that they fit.
    if (index - 1 === snapshot?.index && term === snapshot.term) base = { index: logIndex(index - 1), term };
    else {
      base = { index, term };
      rest[place] = { kind: first.kind, entries: first.entries.slice(1) };
    }
  }
  const contents = new LogContents(base);
  for (const record of rest) replay(record, contents, directory, 0);
  return contents;
}
