// A frozen book as chunks. Everything is read from frozen pages, so commands may go on between two chunks.

import { ByteWriter } from "../base/bytes/byte-writer.ts";
import { invariant } from "../base/errors.ts";
import type { LogIndex, UnixMillis } from "../base/units.ts";
import { SINCE, SNAPSHOT_FORMATS } from "../base/versions.ts";
import type { KernelState } from "../state.ts";
import { freezeArchive, type FrozenArchive } from "./archive-rows.ts";
import { type DigestParts, partsHex, wholeHex } from "./book-digest.ts";
import { saveImages } from "./book-image.ts";
import { encodeImages, type Images } from "./image-codec.ts";
import { CHUNK_BYTES_MAX, encodeChunk, PAYLOAD_BYTES_MAX } from "./snapshot-chunk.ts";
import { headerOf, SECTION, type SnapshotHeader } from "./snapshot-header.ts";
import { encodeGameRow, encodeNumberedRow } from "./snapshot-rows.ts";
import { type StoredColumn, tablesOf } from "./tables.ts";
import { version9Tables } from "./version-9-tables.ts";

interface FrozenTable {
  readonly pages: readonly number[];
  readonly columns: readonly ReturnType<StoredColumn["freeze"]>[];
}

/** Rows of one kind as JSON texts; undefined is left out. */
interface FrozenList {
  readonly section: number;
  readonly count: number;
  readonly row: (row: number) => string | undefined;
}

export function takeSnapshot(state: KernelState): BookSnapshot {
  const isLarge = state.version >= SINCE.images && state.ledger.count >= state.imageFromRows;
  return isLarge ? freezeBook(state, saveImages(state)) : freezeBook(state);
}

/** @param images if given, they are written in place of all that an image can hold */
export function freezeBook(state: KernelState, images?: Images): BookSnapshot {
  const hasRows = images === undefined;
  invariant(isLittleEndian(), "snapshots are made on little-endian machines only");
  const header = headerOf(state);
  const parts = partsHex(state);
  const version = SNAPSHOT_FORMATS[state.version] as number;
  const current = state.version < SINCE.archive ? version9Tables(state).tables : tablesOf(state);
  const tables: FrozenTable[] = (hasRows ? current : []).map(({ columns, pages }) => ({
    pages,
    columns: columns.map((column) => column.freeze()),
  }));
  const names = state.accounts.names.freeze();
  const games = state.games.freeze();
  const limits = state.accounts.limits.freeze();
  const audit = state.audit.records.freeze();
  const held = [...state.games.held];
  const archive = freezeArchive(state);
  const auditFloor = state.audit.floor;
  const lists: FrozenList[] = [
    // The archive comes first, because it says at which row the other lists begin.
    {
      section: SECTION.archive,
      count: archive.rows.length,
      row: (row) => JSON.stringify(archive.rows[row - 1]),
    },
    { section: SECTION.names, count: header.rows.accounts, row: (row) => names(row) },
    {
      section: SECTION.games,
      count: held.length,
      row: (row) => encodeGameRow(games(held[row - 1] as number)),
    },
    {
      section: SECTION.limits,
      count: hasRows ? header.rows.accounts : 0,
      row: (row) => encodeNumberedRow(row, limits(row)),
    },
    {
      section: SECTION.audit,
      count: hasRows ? header.rows.audit - auditFloor : 0,
      row: (row) => JSON.stringify(audit(auditFloor + row)),
    },
    ...state.lists
      .filter((list) => hasRows || list.transfer === undefined)
      .map((list): FrozenList => ({ section: list.section, ...list.freeze() })),
  ];
  return {
    index: state.index,
    at: state.at,
    digest: wholeHex(state),
    encode: () => encode(version, header, tables, lists, archive, images, parts),
  };
}

async function* encode(
  version: number,
  header: SnapshotHeader,
  tables: readonly FrozenTable[],
  lists: readonly FrozenList[],
  archive: FrozenArchive,
  images: Images | undefined,
  parts: DigestParts,
): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined> {
  let number = 0;
  const writer = new ByteWriter();
  const first = encodeChunk(version, number++, SECTION.header, writer.text(JSON.stringify(header)).take());
  for (let at = 0; at < first.length; at += CHUNK_BYTES_MAX) yield first.subarray(at, at + CHUNK_BYTES_MAX);
  for (const [table, { pages, columns }] of tables.entries()) {
    for (const [column, frozen] of columns.entries()) {
      for (const page of pages) {
        const view = frozen(page);
        // A page may be missing where all of its rows are reserved and none is written.
        if (view === undefined) continue;
        const place = [table, column, page & 0xff, (page >>> 8) & 0xff, (page >>> 16) & 0xff, page >>> 24];
        yield encodeChunk(
          version,
          number++,
          SECTION.page,
          Uint8Array.from(place),
          withoutTrailingZeros(view),
        );
      }
    }
  }
  for (const list of lists) {
    for (const payload of payloadsOf(list, writer))
      yield encodeChunk(version, number++, list.section, payload);
  }
  for (const [section, payload] of archive.chunks()) yield encodeChunk(version, number++, section, payload);
  if (images !== undefined)
    for (const payload of encodeImages(images)) yield encodeChunk(version, number++, SECTION.image, payload);
  yield encodeChunk(version, number++, SECTION.end, writer.text(JSON.stringify(parts)).take());
}

/** Encodes the rows of a list in batches, and cuts those into payloads. */
function* payloadsOf({ count, row }: FrozenList, writer: ByteWriter): Generator<Uint8Array> {
  for (let at = 1; at <= count; at++) {
    const text = row(at);
    if (text !== undefined) writer.text(text);
    while (writer.length > BATCH_BYTES) yield* cut(writer.take());
  }
  if (writer.length > 0) yield* cut(writer.take());
}

/** A batch of whole texts is cut into chunks; the first byte says whether another part follows. */
function* cut(batch: Uint8Array): Generator<Uint8Array> {
  const partBytes = PAYLOAD_BYTES_MAX - 1;
  for (let at = 0; at < batch.length; at += partBytes) {
    const part = batch.subarray(at, at + partBytes);
    const payload = new Uint8Array(1 + part.length);
    payload[0] = at + partBytes < batch.length ? 1 : 0;
    payload.set(part, 1);
    yield payload;
  }
}

/** A batch ends after half a chunk, so that most batches fit into one. */
const BATCH_BYTES = PAYLOAD_BYTES_MAX >>> 1;

function withoutTrailingZeros(bytes: Uint8Array): Uint8Array {
  let end = bytes.length;
  while (end > 0 && bytes[end - 1] === 0) end--;
  return bytes.subarray(0, end);
}

function isLittleEndian(): boolean {
  return new Uint8Array(new Uint16Array([1]).buffer)[0] === 1;
}

/** A consistent, immutable view of the book at one log index. */
export interface BookSnapshot {
  readonly index: LogIndex;
  readonly at: UnixMillis;
  readonly digest: string;
  /** The input of `restoreBook`: versioned, checksummed chunks of at most 64 KiB, made on demand. */
  encode(): AsyncGenerator<Uint8Array, void, undefined>;
}
