// The log in a database of the package `level`, for programs that have one. Its keys:
//
//   raft/state         the owner, the hard state, the last index and the number of writes; every write replaces it
//   raft/base          the position before the first entry
//   raft/entry/INDEX   one entry, with the term of the entry before it
//
// Each value begins with the CRC-32 of its key and the rest. LevelDB skips damaged writes when it opens its own log, so
// `open` demands that the entries form one chain from the base to the last index. If the skipped writes were the last
// ones, the chain is whole. So a mark in the data directory counts the writes too.
import { ENTRY_TYPES, type Entry, type HardState, type LogPart, type LogPosition } from "../core/entry.ts";
import { asBuffer } from "../encoding/bytes.ts";
import { checksum } from "../encoding/checksum.ts";
import { RaftError, UnknownFormatError } from "../errors.ts";
import { logIndex, type LogIndex, term, unixMillis } from "../units.ts";
import { DurableMark } from "./durable-mark.ts";
import type { FileSystem } from "./file-system.ts";
import type { LogStorage, LogWrite, RecoveredLog } from "./log-storage.ts";
import { StorageDamage } from "./storage-damage.ts";
import { TermHistory } from "./term-history.ts";

type Change = { type: "put"; key: string; value: Uint8Array } | { type: "del"; key: string };

interface Encodings {
  keyEncoding: "utf8";
  valueEncoding: "view";
}

/** What the log uses of a `Level` or one of its sublevels. */
export interface LevelDatabase {
  /** Writes and deletes keys in one atomic step. */
  batch(changes: Change[], options: Encodings & { sync: boolean }): Promise<void>;
  /** Reads a range of keys in their order. */
  iterator(options: Encodings & { gte?: string; lte?: string }): AsyncIterable<[unknown, unknown]>;
  /** Deletes a range of keys. */
  clear(options: { keyEncoding: "utf8"; gte: string; lte: string }): Promise<void>;
}

interface State {
  readonly format: number;
  readonly owner: string;
  readonly hardState: HardState;
  readonly last: LogPosition;
  readonly writes: number;
}

/** The node whose log it is. */
interface Owner {
  readonly clusterId: string;
  readonly nodeId: string;
  /** Whether the node's data directory says that it has a log. The database must agree. */
  readonly hasBegun: boolean;
  readonly fileSystem: FileSystem;
  /** The data directory, which holds the mark. */
  readonly directory: string;
}

const FORMAT = 1;
const STATE = "raft/state";
const BASE = "raft/base";
const ENCODINGS = { keyEncoding: "utf8", valueEncoding: "view" } as const;
const START: LogPosition = { index: logIndex(0), term: term(0) };
/** The checksum; term, term before, time, session and number of 8 bytes each; the type. */
const HEAD_BYTES = 45;

/** Logs open one after another, so that the second of two on the same keys finds the first one's claim. */
let opening: Promise<unknown> = Promise.resolve();

export class LevelLog implements LogStorage {
  readonly #db: LevelDatabase;
  readonly #node: Owner;
  readonly #owner: string;
  #writes = 0;
  #mark: DurableMark | undefined;
  #hardState: HardState = { currentTerm: term(0), votedFor: null };
  #base = START;
  #terms = new TermHistory(START);
  /** Writes and compactions take turns, because both move the base. */
  #turn: Promise<unknown> = Promise.resolve();
  #clearing = Promise.resolve();

  constructor(db: LevelDatabase, node: Owner) {
    this.#db = db;
    this.#node = node;
    this.#owner = `${node.nodeId} of ${node.clusterId}`;
  }

  open(): Promise<RecoveredLog> {
    const opened = opening.then(async () => {
      const recovered = await this.load();
      await this.append([]);
      const { fileSystem, directory } = this.#node;
      this.#mark = await DurableMark.create(fileSystem, directory, { sequence: this.#writes, end: 0 });
      return recovered;
    });
    opening = opened.then(
      () => undefined,
      () => undefined,
    );
    return opened;
  }

  /** Reads and checks everything, and writes nothing. */
  async load(): Promise<RecoveredLog> {
    const { hasBegun, fileSystem, directory } = this.#node;
    const state = await this.#json<State>(STATE);
    if (state === undefined && hasBegun) throw damage(STATE, "the log is missing");
    if (state !== undefined && state.format !== FORMAT)
      throw unknownFormat(STATE, `version ${state.format} of the format is not known to this program`);
    if (
      state !== undefined &&
      (state.owner !== this.#owner || (!hasBegun && state.hardState.currentTerm > 0))
    )
      throw new RaftError(
        "RAFT_CONFIG_INVALID",
        `the level database holds the log of another data directory (node ${state.owner}): give each store a sublevel of its own, and an empty one to a new directory`,
      );
    this.#writes = state?.writes ?? 0;
    const marked = (await DurableMark.read(fileSystem, directory))?.sequence ?? 0;
    if (this.#writes < marked)
      throw damage(STATE, `the database has only ${this.#writes} of the log's ${marked} writes`);
    this.#hardState = state?.hardState ?? this.#hardState;
    const base = (this.#base = (await this.#json<LogPosition>(BASE)) ?? START);
    const entries = await Array.fromAsync(this.#entriesAfter(base));
    const end = entries.at(-1) ?? base;
    const last = state?.last ?? START;
    if (end.index !== last.index || end.term !== last.term)
      throw damage(keyOf(end.index), `the log ends here, but was written up to ${last.index}`);
    this.#terms = new TermHistory(base);
    for (const { index, term: inTerm } of entries)
      this.#terms.push({ index, lastIndex: index, term: inTerm });
    return { hardState: this.#hardState, base, entries };
  }

  append(writes: readonly LogWrite[]): Promise<void> {
    return this.#inTurn(async () => {
      const changes: Change[] = [];
      const deleteFrom = (from: number): void => {
        for (let index = from; index <= this.#terms.last.index; index++)
          changes.push({ type: "del", key: keyOf(index) });
      };
      for (const { hardState, reset, truncateFrom, entries } of writes) {
        this.#hardState = hardState ?? this.#hardState;
        if (reset !== undefined) {
          // Entries up to the base do not count, and the next compaction deletes them.
          deleteFrom(reset.index + 1);
          this.#base = { index: reset.index, term: reset.term };
          this.#terms = new TermHistory(this.#base);
          changes.push(putJson(BASE, this.#base));
        }
        if (truncateFrom !== undefined) {
          deleteFrom(truncateFrom);
          this.#terms.truncateFrom(truncateFrom);
        }
        for (const entry of entries) {
          changes.push(putEntry(entry, this.#terms.last.term));
          this.#terms.push({ index: entry.index, lastIndex: entry.index, term: entry.term });
        }
      }
      const state: State = {
        format: FORMAT,
        owner: this.#owner,
        hardState: this.#hardState,
        last: this.#terms.last,
        writes: ++this.#writes,
      };
      await this.#db.batch([...changes, putJson(STATE, state)], { ...ENCODINGS, sync: true });
      this.#mark?.note({ sequence: state.writes, end: 0 });
      this.#mark?.settle();
    });
  }

  settle(): void {
    // No later write confirms an earlier one here, so `append` writes the mark even under load.
  }

  async read(after: LogIndex, bytesMax: number): Promise<LogPart | undefined> {
    const position = after < this.#base.index ? undefined : this.#terms.positionAt(after);
    if (position === undefined) return undefined;
    const entries: Entry[] = [];
    let bytes = 0;
    try {
      for await (const entry of this.#entriesAfter(position)) {
        entries.push(entry);
        if ((bytes += HEAD_BYTES + entry.data.length) >= bytesMax) break;
      }
    } catch (error) {
      // A compaction may have overtaken the read.
      if (after >= this.#base.index) throw error;
      return undefined;
    }
    return entries.length === 0 ? undefined : { after: position, entries };
  }

  compact(through: LogIndex): Promise<void> {
    const cleared = this.#inTurn(async () => {
      const base = this.#terms.positionAt(logIndex(Math.min(through, this.#terms.last.index)));
      if (base === undefined || base.index <= this.#base.index) return;
      this.#base = base;
      await this.#db.batch([putJson(BASE, base)], { ...ENCODINGS, sync: true });
    }).then(() =>
      this.#db.clear({ keyEncoding: "utf8", gte: keyOf(0), lte: keyOf(Math.min(through, this.#base.index)) }),
    );
    this.#clearing = Promise.allSettled([this.#clearing, cleared]).then(() => undefined);
    return cleared;
  }

  /** The database stays open: it is the program's. */
  async close(): Promise<void> {
    await this.#turn;
    await this.#clearing;
    const mark = this.#mark;
    this.#mark = undefined;
    await mark?.close();
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#turn.then(work);
    this.#turn = done.catch(() => undefined);
    return done;
  }

  async *#entriesAfter(position: LogPosition): AsyncGenerator<Entry> {
    let before = position;
    const range = { gte: keyOf(position.index + 1), lte: keyOf(Number.MAX_SAFE_INTEGER) };
    for await (const [key, value] of this.#range(range)) {
      const index = logIndex(before.index + 1);
      if (key !== keyOf(index)) throw damage(keyOf(index), "the entry is missing");
      const bytes = checked(keyOf(index), value as Uint8Array);
      const type = ENTRY_TYPES[bytes.readUInt8(44)];
      if (type === undefined) throw unknownFormat(keyOf(index), "its type is not known to this program");
      if (bytes.readDoubleLE(12) !== before.term)
        throw damage(keyOf(index), "it was written after another entry than the one before it");
      const entry: Entry = {
        index,
        term: term(bytes.readDoubleLE(4)),
        at: unixMillis(bytes.readDoubleLE(20)),
        type,
        session: bytes.readDoubleLE(28),
        seq: bytes.readDoubleLE(36),
        data: bytes.subarray(HEAD_BYTES),
      };
      yield entry;
      before = entry;
    }
  }

  async *#range(range: { gte: string; lte: string }): AsyncGenerator<[unknown, unknown]> {
    try {
      yield* this.#db.iterator({ ...ENCODINGS, ...range });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "LEVEL_CORRUPTION") throw error;
      throw damage(range.gte, `the database is damaged here or later (${(error as Error).message})`);
    }
  }

  async #json<Value>(key: string): Promise<Value | undefined> {
    const [found] = await Array.fromAsync(this.#range({ gte: key, lte: key }));
    return found && (JSON.parse(checked(key, found[1] as Uint8Array).toString("utf8", 4)) as Value);
  }
}

function keyOf(index: number): string {
  return `raft/entry/${String(index).padStart(16, "0")}`;
}

function putEntry({ index, term: inTerm, at, type, session, seq, data }: Entry, termBefore: number): Change {
  const value = Buffer.allocUnsafe(HEAD_BYTES + data.length);
  for (const [place, number] of [inTerm, termBefore, at, session, seq].entries())
    value.writeDoubleLE(number, 4 + 8 * place);
  value.writeUInt8(ENTRY_TYPES.indexOf(type), 44);
  value.set(data, HEAD_BYTES);
  return put(keyOf(index), value);
}

function putJson(key: string, value: object): Change {
  return put(key, Buffer.from(`crc:${JSON.stringify(value)}`));
}

/** @param value its first four bytes become the checksum */
function put(key: string, value: Buffer): Change {
  value.writeUInt32LE(checksum([Buffer.from(key), value.subarray(4)]));
  return { type: "put", key, value };
}

function checked(key: string, value: Uint8Array): Buffer {
  const bytes = asBuffer(value);
  if (bytes.length < 4 || bytes.readUInt32LE() !== checksum([Buffer.from(key), bytes.subarray(4)]))
    throw damage(key, "its checksum is wrong");
  return bytes;
}

function damage(key: string, what: string, options?: ErrorOptions): StorageDamage {
  return new StorageDamage(`the key ${key} of the level database`, 0, what, options);
}

function unknownFormat(key: string, what: string): StorageDamage {
  return damage(key, what, { cause: new UnknownFormatError(what) });
}
