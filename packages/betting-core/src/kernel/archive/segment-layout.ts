// The blocks of a segment, and the bytes of their rows. All numbers are little-endian. Files are never rewritten, so a
// change here needs a new version of the book.
// Nothing is compressed, because a compressor does not promise equal bytes on all nodes.

import type { Segment } from "./archive.ts";

/** The parts of a segment in their order, with the rows of a block. `audit`, `games` and `charts` are lines of JSON. */
export const BLOCK_ROWS = {
  ledger: 256,
  bets: 256,
  leaves: 256,
  keys: 512,
  audit: 64,
  newest: 2048,
  games: 8,
  charts: 4,
} as const;
export type Part = keyof typeof BLOCK_ROWS;
export const PARTS = Object.keys(BLOCK_ROWS) as readonly Part[];

/**
 * Each segment lists the newest ledger row of every 32nd account, and the accounts take turns. A search by date starts
 * from such a row. A full index would cost seconds for a million bets, and every new member would have to build it.
 */
export const NEWEST_EVERY = 32;

/** A segment before the hash of its file is known. */
export type Extent = Omit<Segment, "hash">;

/** Stands before the first segment. */
export const NO_SEGMENT: Segment = {
  number: 0,
  hash: "",
  at: 0,
  index: 0,
  ledger: 0,
  bets: 0,
  leaves: 0,
  audit: 0,
  keys: 0,
  accounts: 0,
  games: 0,
};

export function rowsOf(part: Part, segment: Extent, before: Extent): number {
  if (part === "newest") return Math.floor(segment.accounts / NEWEST_EVERY) + 1;
  return part === "games" || part === "charts" ? segment.games : segment[part] - before[part];
}

export function firstBlockOf(part: Part, segment: Extent, before: Extent): number {
  let first = 0;
  for (const earlier of PARTS) {
    if (earlier === part) break;
    first += Math.ceil(rowsOf(earlier, segment, before) / BLOCK_ROWS[earlier]);
  }
  return first;
}

/** The rows of declared tables come last, as lines of JSON. Each table begins a new block. */
export const RECORDS_PER_BLOCK = 32;

export function firstRecordBlockOf(tag: number, segment: Extent, before: Extent): number {
  let first = firstBlockOf("charts", segment, before) + Math.ceil(segment.games / BLOCK_ROWS.charts);
  for (const [earlier, rows] of segment.records ?? []) {
    if (earlier === tag) break;
    first += Math.ceil(rows / RECORDS_PER_BLOCK);
  }
  return first;
}

/**
 * A ledger row as a file stores it, stakes included. It has amount and game, so that a statement needs no other row. An
 * unwritten row has the account 0.
 */
export type Posting = Readonly<
  Record<
    "account" | "game" | "cause" | "reference" | "previous" | "index" | "at" | "balance" | "amount",
    number
  >
>;

export const POSTING_BYTES = 48;

export function writePosting(to: DataView, at: number, posting: Posting): void {
  to.setUint32(at, posting.account, true);
  to.setUint32(at + 4, posting.game, true);
  setUint48(to, at + 8, posting.reference * 256 + posting.cause);
  setUint48(to, at + 14, posting.previous);
  setUint48(to, at + 20, posting.index);
  setUint48(to, at + 26, posting.at);
  to.setFloat64(at + 32, posting.balance, true);
  to.setFloat64(at + 40, posting.amount, true);
}

export function readPosting(from: DataView, at: number): Posting {
  return {
    account: from.getUint32(at, true),
    game: from.getUint32(at + 4, true),
    cause: from.getUint8(at + 8),
    reference: Math.floor(getUint48(from, at + 8) / 256),
    previous: getUint48(from, at + 14),
    index: getUint48(from, at + 20),
    at: getUint48(from, at + 26),
    balance: from.getFloat64(at + 32, true),
    amount: from.getFloat64(at + 40, true),
  };
}

/** A leaf is stored as the number of earlier bets, in a double, and then the eight words of its hash. */
export const LEAF_BYTES = 40;

/** The idempotency record of a permanent key. A segment has them in the order of `shortKeyOf`. */
export type KeyRecord = Readonly<Record<"low" | "high" | "fingerprint" | "kind" | "reference", number>>;

export const KEY_BYTES = 24;

export function writeKey(
  to: DataView,
  at: number,
  { low, high, fingerprint, kind, reference }: KeyRecord,
): void {
  [low, high, fingerprint, kind].forEach((word, place) => to.setInt32(at + place * 4, word, true));
  to.setFloat64(at + 16, reference, true);
}

export function readKey(from: DataView, at: number): KeyRecord {
  const word = (place: number): number => from.getInt32(at + place * 4, true);
  const reference = from.getFloat64(at + 16, true);
  return { low: word(0), high: word(1), fingerprint: word(2), kind: word(3), reference };
}

function setUint48(to: DataView, at: number, value: number): void {
  to.setUint32(at, value, true);
  to.setUint16(at + 4, value / 0x1_0000_0000, true);
}

function getUint48(from: DataView, at: number): number {
  return from.getUint32(at, true) + from.getUint16(at + 4, true) * 0x1_0000_0000;
}
