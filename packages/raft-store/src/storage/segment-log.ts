import type { LogPart, LogPosition } from "../core/entry.ts";
import { runsOf } from "../core/run-list.ts";
import { RaftError } from "../errors.ts";
import type { Random } from "../runtime.ts";
import { logIndex, type LogIndex, term } from "../units.ts";
import { DurableMark } from "./durable-mark.ts";
import type { File, FileSystem } from "./file-system.ts";
import type { LogDamage, LogStorage, LogWrite, RecoveredLog } from "./log-storage.ts";
import { encodeRecord, highestIndex, type LogRecord, recordBytes } from "./record-codec.ts";
import {
  corrupt,
  encodeSegmentHeader,
  SEGMENT_HEADER_BYTES,
  SEGMENT_VERSION,
  type SegmentHeader,
  segmentName,
} from "./segment.ts";
import { SegmentIndex } from "./segment-index.ts";
import { type SealedSegment, type SegmentRecovery } from "./segment-recovery.ts";
import { SegmentReader } from "./segment-reader.ts";
import { SpareFile } from "./spare-file.ts";
import { StorageDamage } from "./storage-damage.ts";
import { TermHistory } from "./term-history.ts";
import { checkSegment } from "./check-segment.ts";
import { recoverOrSalvage } from "./segment-salvage.ts";

export interface SegmentLogOptions {
  readonly fileSystem: FileSystem;
  /** A directory for this log alone. */
  readonly directory: string;
  readonly random: Random;
  /** The size of a segment file. A single larger write gets a larger segment. */
  readonly segmentBytes?: number;
  /** Damage before this snapshot is passed over. Every byte of the snapshot must have been checked. */
  readonly soundSnapshot?: LogPosition | undefined;
}

const SEGMENT_BYTES_DEFAULT = 16 << 20;
const INITIAL_BUFFER_BYTES = 64 << 10;

interface OpenSegment {
  readonly sequence: number;
  readonly salt: number;
  readonly file: File;
  /** Where the next record goes; everything before is durable. */
  end: number;
  /** See `SealedSegment`. */
  highest: number;
}

/**
 * The log in append-only segment files. Records are never overwritten: `open` starts a new segment, and copies into it
 * the last write, which a crash may have left unsynced. So a crash during recovery changes nothing, and data that a
 * failed sync left only in the page cache becomes durable.
 *
 * If the last segment is at most half full, `open` copies all of it and replaces it atomically. Otherwise a node in a
 * crash loop would fill its disk with nearly empty segments.
 */
export class SegmentLog implements LogStorage {
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  readonly #random: Random;
  readonly #segmentBytes: number;
  readonly #soundSnapshot: LogPosition | undefined;
  readonly #spare: SpareFile;
  readonly #reader: SegmentReader;
  /** Closed for writing, oldest first. */
  #sealed: SealedSegment[] = [];
  #current: OpenSegment | undefined;
  #mark: DurableMark | undefined;
  #terms = new TermHistory(LOG_START);
  #index = new SegmentIndex();
  /** Nothing was appended since the last `restate`. */
  #isRestated = false;
  /** Written at the start of every segment, so that older segments can be removed. */
  #hardState: LogRecord = { kind: "hard-state", hardState: { currentTerm: term(0), votedFor: null } };
  /** Reused for every write, which saves page faults. */
  #buffer = Buffer.alloc(INITIAL_BUFFER_BYTES);
  #compacting: Promise<void> = Promise.resolve();
  #closed: Promise<void> | undefined;

  constructor(options: SegmentLogOptions) {
    this.#fileSystem = options.fileSystem;
    this.#directory = options.directory;
    this.#random = options.random;
    this.#segmentBytes = options.segmentBytes ?? SEGMENT_BYTES_DEFAULT;
    this.#soundSnapshot = options.soundSnapshot;
    this.#reader = new SegmentReader(this.#fileSystem, this.#directory);
    this.#spare = new SpareFile(this.#fileSystem, `${this.#directory}/spare.tmp`, this.#segmentBytes);
  }

  async open(): Promise<RecoveredLog> {
    await this.#fileSystem.makeDirectory(this.#directory);
    const recovery = await recoverOrSalvage(this.#fileSystem, this.#directory, this.#soundSnapshot);
    const recovered = recovery.contents.recovered();
    this.#sealed = [...recovery.segments];
    this.#hardState = { kind: "hard-state", hardState: recovered.hardState };
    this.#terms = recovery.contents.terms;
    this.#index = recovery.index;

    const current = await this.#startAfterRecovery(recovery, recovered);
    this.#current = current;
    this.#mark = await DurableMark.create(this.#fileSystem, this.#directory, {
      sequence: current.sequence,
      end: current.end,
    });
    // Includes segments with truncated entries beyond the log's end.
    if (this.#isCopiedWhole(recovery)) await this.#dropSealed(Number.POSITIVE_INFINITY);
    const { covered } = recovery;
    return covered === undefined ? recovered : { ...recovered, covered };
  }

  /** A small or damaged log is copied whole, and its old segments are dropped. */
  #isCopiedWhole({ contents, covered }: SegmentRecovery & { readonly covered?: unknown }): boolean {
    return covered !== undefined || contents.bytes <= this.#segmentBytes / 4;
  }

  /** Starts the active segment after recovery. */
  async #startAfterRecovery(recovery: SegmentRecovery, recovered: RecoveredLog): Promise<OpenSegment> {
    const { contents, segments, last, settledEnd, unsettled } = recovery;
    const isWhole = this.#isCopiedWhole(recovery);
    if (!isWhole && last !== undefined && sumOfBytes(last.records) <= this.#segmentBytes / 2) {
      return await this.#replaceLast(last.header, last.records);
    }
    const first: SegmentRecovery["unsettled"] = isWhole
      ? { kind: "reset", after: recovered.base }
      : unsettled;
    const copied: LogRecord[] = [];
    if (first !== undefined) {
      copied.push(first);
      const entries = contents.from(logIndex(first.after.index + 1));
      if (entries.length > 0) copied.push({ kind: "runs", entries });
    }
    const sequence = (segments.at(-1)?.sequence ?? 0) + 1;
    // The original of a copied record does not count: it may be in the kernel's cache only.
    const start = first?.after ?? contents.last;
    return await this.#beginSegment(sequence, settledEnd, start, copied);
  }

  /** Replaces the last segment with a copy. */
  async #replaceLast(
    { sequence, previousEnd, start }: SegmentHeader,
    records: readonly LogRecord[],
  ): Promise<OpenSegment> {
    // The mark confirms only that this segment exists, because the new file's records may end earlier.
    const mark = { sequence, end: SEGMENT_HEADER_BYTES };
    await (await DurableMark.create(this.#fileSystem, this.#directory, mark)).close();
    // The latest hard state is written at the start of every segment.
    const copied = records.filter(({ kind }) => kind !== "hard-state");
    this.#index.forget(sequence);
    const segment = await this.#beginSegment(sequence, previousEnd, start, copied);
    this.#sealed.pop();
    return segment;
  }

  async append(writes: readonly LogWrite[]): Promise<void> {
    const start = this.#terms.last;
    this.#isRestated = false;
    const records = writes.flatMap((write) => this.#recordsOf(write));
    await this.#write(records, start, false);
  }

  async restate(apart: boolean): Promise<void> {
    if (this.#isRestated && !apart) return;
    const after = this.#terms.last;
    await this.#write([this.#hardState, { kind: "truncate", after }], after, apart);
    this.#isRestated = true;
  }

  async check(pause: (bytes: number) => Promise<void>): Promise<LogDamage | undefined> {
    let { sequence, end } = this.#opened().current;
    const isKept = (): boolean =>
      sequence >= (this.#sealed[0]?.sequence ?? this.#current?.sequence ?? Number.POSITIVE_INFINITY);
    for (; isKept(); sequence--) {
      const path = `${this.#directory}/${segmentName(sequence)}`;
      try {
        end = (await checkSegment(this.#fileSystem, path, end, pause)).previousEnd;
      } catch (error) {
        const isGone = (error as NodeJS.ErrnoException).code === "ENOENT";
        const damage = isGone ? corrupt(path, 0, "the file is missing") : error;
        if (!(damage instanceof StorageDamage)) throw error;
        await this.#compacting;
        if (isKept()) return { damage, through: this.#highestUpTo(sequence) };
      }
    }
    return undefined;
  }

  /** The highest index in this segment and those before it; undefined if the segment is open. */
  #highestUpTo(sequence: number): LogIndex | undefined {
    if (sequence === this.#current?.sequence) return undefined;
    const older = this.#sealed.filter((segment) => segment.sequence <= sequence);
    return logIndex(older.reduce((highest, segment) => Math.max(highest, segment.highest), 0));
  }

  /** @param start the log's end before these records */
  async #write(records: readonly LogRecord[], start: LogPosition, inNewSegment: boolean): Promise<void> {
    const { current, mark } = this.#opened();
    if (records.length === 0 && !inNewSegment) return;
    const bytes = sumOfBytes(records);
    if (inNewSegment || current.end + bytes > this.#segmentBytes) {
      this.#current = await this.#beginSegment(current.sequence + 1, current.end, start, records);
      this.#sealed.push({ sequence: current.sequence, highest: current.highest });
      await current.file.close();
      await mark.commit({ sequence: this.#current.sequence, end: this.#current.end });
      return;
    }
    if (bytes > this.#buffer.length) this.#buffer = Buffer.alloc(Math.max(bytes, 2 * this.#buffer.length));
    encodeRecords(this.#buffer, records, current.salt, current.end, current.end);
    await current.file.write([this.#buffer.subarray(0, bytes)], current.end);
    this.#noteWritten(current, records);
    mark.note({ sequence: current.sequence, end: current.end });
    if (current.end > this.#segmentBytes / 4) this.#spare.prepare();
  }

  settle(): void {
    this.#mark?.settle();
  }

  async read(after: LogIndex, bytesMax: number): Promise<LogPart | undefined> {
    const block = this.#index.find(after + 1);
    const position = this.#terms.positionAt(after);
    if (block === undefined || position === undefined) return undefined;
    const entries = await this.#reader.read(block, after + 1, bytesMax);
    return entries && { after: position, entries };
  }

  compact(through: LogIndex): Promise<void> {
    this.#compacting = this.#compacting.then(() => this.#dropSealed(through));
    return this.#compacting;
  }

  /** Idempotent: closing a descriptor twice could close another file that has reused it. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    await this.#compacting.catch(() => undefined);
    await this.#reader.close();
    await this.#spare.close();
    await this.#current?.file.close();
    this.#current = undefined;
    await this.#mark?.close();
    this.#mark = undefined;
  }

  #opened(): { readonly current: OpenSegment; readonly mark: DurableMark } {
    const current = this.#current;
    const mark = this.#mark;
    if (current === undefined || mark === undefined)
      throw new RaftError("RAFT_STORAGE_FAILED", "the log is not open");
    return { current, mark };
  }

  #recordsOf({ hardState, reset, truncateFrom, entries }: LogWrite): LogRecord[] {
    const records: LogRecord[] = [];
    if (hardState !== undefined) {
      this.#hardState = { kind: "hard-state", hardState };
      records.push(this.#hardState);
    }
    if (reset !== undefined) {
      this.#terms = new TermHistory(reset);
      records.push({ kind: "reset", after: reset });
    }
    if (truncateFrom !== undefined) {
      this.#terms.truncateFrom(truncateFrom);
      records.push({ kind: "truncate", after: this.#terms.last });
    }
    for (const run of runsOf(entries)) this.#terms.push(run);
    if (entries.length > 0) records.push({ kind: "runs", entries });
    return records;
  }

  /** Writes these records to a new segment, and renames it into place only when it is durable. */
  async #beginSegment(
    sequence: number,
    previousEnd: number,
    start: LogPosition,
    records: readonly LogRecord[],
  ): Promise<OpenSegment> {
    const all = [this.#hardState, ...records];
    const bytes = sumOfBytes(all);
    const end = SEGMENT_HEADER_BYTES + bytes;
    const salt = this.#random.uint32();
    const file = await this.#spare.take();
    const fileBytes = Math.max(end, this.#segmentBytes);
    const header = encodeSegmentHeader({
      version: SEGMENT_VERSION,
      sequence,
      salt,
      previousEnd,
      start,
      initialDurableEnd: end,
      fileBytes,
    });
    const encoded = Buffer.allocUnsafeSlow(bytes);
    encodeRecords(encoded, all, salt, SEGMENT_HEADER_BYTES, 0);
    await file.write([header, encoded], 0);
    await this.#fileSystem.rename(this.#spare.path, `${this.#directory}/${segmentName(sequence)}`);
    await this.#fileSystem.syncDirectory(this.#directory);
    const segment = { sequence, salt, file, end: SEGMENT_HEADER_BYTES, highest: 0 };
    this.#noteWritten(segment, all);
    return segment;
  }

  /** These records are durable at the segment's end. */
  #noteWritten(segment: OpenSegment, records: readonly LogRecord[]): void {
    const { sequence, salt } = segment;
    for (const record of records) {
      const offset = segment.end;
      segment.end += recordBytes(record);
      segment.highest = highestIndex(segment.highest, record);
      this.#index.add(record, { sequence, salt, offset, end: segment.end });
    }
  }

  /** Removes the oldest segments that contain no entry after `through`. */
  async #dropSealed(through: number): Promise<void> {
    for (;;) {
      const oldest = this.#sealed[0];
      if (oldest === undefined || oldest.highest > through) return;
      this.#index.forget(oldest.sequence);
      await this.#fileSystem
        .remove(`${this.#directory}/${segmentName(oldest.sequence)}`)
        .catch((error: NodeJS.ErrnoException) => {
          if (error.code !== "ENOENT") throw error;
        });
      // One at a time: if a crash undid an earlier removal and not a later one, a segment would be missing.
      await this.#fileSystem.syncDirectory(this.#directory);
      this.#sealed.shift();
    }
  }
}

function encodeRecords(
  into: Buffer,
  records: readonly LogRecord[],
  salt: number,
  from: number,
  durable: number,
): void {
  let at = 0;
  for (const record of records) at = encodeRecord(into, at, record, { salt, offset: from + at }, durable);
}

const LOG_START: LogPosition = { index: logIndex(0), term: term(0) };

function sumOfBytes(records: readonly LogRecord[]): number {
  let sum = 0;
  for (const record of records) sum += recordBytes(record);
  return sum;
}
