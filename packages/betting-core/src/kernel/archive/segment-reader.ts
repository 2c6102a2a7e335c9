// Reads rows from the archive's files, and caches their blocks. Not part of the replicated state.

import { ByteReader } from "../base/bytes/byte-reader.ts";
import { ArchiveError } from "../base/errors.ts";
import { HASH_WORDS, type HashWords } from "../base/hash/sha256.ts";
import { countWhile } from "../base/numbers/count-while.ts";
import type { AuditRow, OddsPoint } from "../views.ts";
import type { ArchiveTable } from "./archive-table.ts";
import type { ArchiveFiles, Segment } from "./archive.ts";
import { type ArchivedGame, decodeArchivedGame } from "./archived-game.ts";
import { shortKeyOf } from "./old-keys.ts";
import {
  BLOCK_ROWS,
  firstBlockOf,
  firstRecordBlockOf,
  KEY_BYTES,
  type KeyRecord,
  LEAF_BYTES,
  NEWEST_EVERY,
  type Part,
  type Posting,
  POSTING_BYTES,
  readKey,
  readPosting,
  RECORDS_PER_BLOCK,
  rowsOf,
} from "./segment-layout.ts";

const CACHED_BYTES_MAX = 32 << 20;
const BET_BYTES = 64;

interface Block {
  readonly view: DataView;
  /** A block of JSON texts is split into them when the first one is read. */
  lines?: readonly string[];
  games?: (ArchivedGame | undefined)[];
}

export class SegmentReader {
  /** Blocks read from files so far. A page of a list ends when it has read too many. */
  reads = 0;
  source: ArchiveFiles | undefined;

  readonly #archive: ArchiveTable;
  /** The cached blocks, in the order in which they were loaded. */
  readonly #cache = new Map<number, Block>();
  #cachedBytes = 0;
  /** The place in its block of the row that was looked up last. */
  #at = 0;
  #posting: { readonly row: number; readonly posting: Posting } | undefined;

  constructor(archive: ArchiveTable) {
    this.#archive = archive;
  }

  posting(row: number): Posting {
    // Callers ask for one field after another.
    if (this.#posting?.row === row) return this.#posting.posting;
    const posting = readPosting(this.#row("ledger", row).view, this.#at * POSTING_BYTES);
    this.#posting = { row, posting };
    return posting;
  }

  /** The words of a bet's row. */
  bet(bet: number): Int32Array {
    const { buffer } = this.#row("bets", bet).view;
    return new Int32Array(buffer, this.#at * BET_BYTES, BET_BYTES / 4);
  }

  betsBeforeLeaf(row: number): number {
    return this.#row("leaves", row).view.getFloat64(this.#at * LEAF_BYTES, true);
  }

  leafHash(row: number): HashWords {
    const { buffer } = this.#row("leaves", row).view;
    return new Int32Array(buffer, this.#at * LEAF_BYTES + 8, HASH_WORDS).slice();
  }

  audit(row: number): AuditRow {
    return JSON.parse(this.#line(this.#row("audit", row))) as AuditRow;
  }

  /** The account's newest ledger row at the end of a segment that lists the account. */
  newestRow(segment: Segment, account: number): number {
    if (account > segment.accounts) return 0;
    const { view } = this.#block("newest", segment, Math.floor(account / NEWEST_EVERY));
    return view.getFloat64(this.#at * 8, true);
  }

  /** Returns the record of a permanent key, if this segment has it. */
  key(segment: Segment, low: number, high: number): KeyRecord | undefined {
    const count = rowsOf("keys", segment, this.#archive.segment(segment.number - 1));
    const recordAt = (place: number): KeyRecord =>
      readKey(this.#block("keys", segment, place).view, this.#at * KEY_BYTES);
    const sought = shortKeyOf({ low, high });
    const place = countWhile(count, (each) => shortKeyOf(recordAt(each)) < sought);
    const record = place < count ? recordAt(place) : undefined;
    return record?.low === low && record.high === high ? record : undefined;
  }

  game(id: number): ArchivedGame {
    const block = this.#ofGame("games", id);
    return ((block.games ??= [])[this.#at] ??= decodeArchivedGame(this.#line(block)));
  }

  /** The text that `game` decodes. */
  gameText(id: number): string {
    return this.#line(this.#ofGame("games", id));
  }

  chart(id: number): OddsPoint[] {
    return JSON.parse(this.#line(this.#ofGame("charts", id))) as OddsPoint[];
  }

  /** The JSON of a row of a declared table, by its place among that table's rows in a segment. */
  record(tag: number, number: number, place: number): string {
    const segment = this.#archive.segment(number);
    const first = firstRecordBlockOf(tag, segment, this.#archive.segment(number - 1));
    return this.#line(this.#blockAt(segment, first, RECORDS_PER_BLOCK, place));
  }

  clear(): void {
    this.#cache.clear();
    this.#cachedBytes = 0;
    this.#posting = undefined;
  }

  #ofGame(part: "games" | "charts", id: number): Block {
    const { segment, place } = this.#archive.places.of(id);
    return this.#block(part, this.#archive.segment(segment), place);
  }

  #row(part: "ledger" | "bets" | "leaves" | "audit", row: number): Block {
    const archive = this.#archive;
    const { segments } = archive;
    const before = countWhile(segments.length, (at) => (segments[at] as Segment)[part] < row);
    return this.#block(part, archive.segment(before + 1), row - archive.segment(before)[part] - 1);
  }

  #block(part: Part, segment: Segment, place: number): Block {
    const first = firstBlockOf(part, segment, this.#archive.segment(segment.number - 1));
    return this.#blockAt(segment, first, BLOCK_ROWS[part], place);
  }

  #blockAt(segment: Segment, first: number, blockRows: number, place: number): Block {
    const number = first + Math.floor(place / blockRows);
    const name = segment.number * 0x10_0000 + number;
    const block = this.#cache.get(name) ?? this.#load(name, segment, number);
    this.#at = place % blockRows;
    return block;
  }

  #load(name: number, segment: Segment, number: number): Block {
    if (segment.number <= this.#archive.forgotten)
      throw new ArchiveError("ARCHIVE_FORGOTTEN", segment.number, number, "was deleted by an operator");
    if (this.source === undefined)
      throw new ArchiveError(
        "ARCHIVE_UNAVAILABLE",
        segment.number,
        number,
        "needs the book's option `archive`",
      );
    // The copy starts at offset 0 of its own buffer, which typed arrays need.
    const block = { view: new DataView(new Uint8Array(this.source.read(segment, number)).buffer) };
    this.reads++;
    for (const [oldest, { view }] of this.#cache) {
      if (this.#cachedBytes <= CACHED_BYTES_MAX) break;
      this.#cache.delete(oldest);
      this.#cachedBytes -= view.byteLength;
    }
    this.#cache.set(name, block);
    this.#cachedBytes += block.view.byteLength;
    return block;
  }

  #line(block: Block): string {
    block.lines ??= new ByteReader(new Uint8Array(block.view.buffer)).texts();
    return block.lines[this.#at] as string;
  }
}
