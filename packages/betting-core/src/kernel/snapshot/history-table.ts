// The history: a Merkle tree (RFC 6962) with one leaf for each command that changed the book. The leaf of a bet is made
// from its row. For other commands the leaf's hash is stored.

import type { ArchiveTable } from "../archive/archive-table.ts";
import type { Segment } from "../archive/archive.ts";
import type { SegmentReader } from "../archive/segment-reader.ts";
import { HashColumn } from "../base/columns/hash-column.ts";
import { IntegerColumn } from "../base/columns/integer-column.ts";
import { dropPages } from "../base/columns/page.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { HASH_WORDS, hashPair, type HashWords } from "../base/hash/sha256.ts";
import { countWhile } from "../base/numbers/count-while.ts";
import { eachRow, type Steps } from "../base/steps.ts";
import { TAG } from "../base/tags.ts";

/**
 * Roots are stored for runs of this many leaves, and for all levels above. A proof hashes one run again, in about 0.3
 * ms. Snapshots hold the roots of the runs, so a restored book does not hash its history from the start.
 */
export const RUN_LEAVES = 256;
/** First byte of what is hashed for a node (RFC 6962 §2.1). */
export const NODE_PREFIX = 1;

/** Scratch space, because a restore joins the runs of all years. */
const left = new Int32Array(HASH_WORDS);
const right = new Int32Array(HASH_WORDS);

/**
 * The history is a Merkle tree with one leaf for each bet, and for each other command that is recorded as a leaf.
 * Receipts are proofs in this tree; tree.ts computes roots and paths.
 *
 * A bet's leaf is made from its row when needed, and takes a quarter of a byte here. Each other command has a row in
 * this table, of about 34 bytes: its leaf's hash, and how many bets came before it.
 *
 * - Leaves are in the order of the log, and are only appended. So a root never changes once it was given out.
 * - The leaf of row r has the place `betsBefore` + r − 1. Bets fill the places in between.
 * - `apply` does not hash the tree. Replicas do that at their own pace, so `runs` is not in the digest.
 * - Old rows leave with their segment. The roots of the runs stay in memory.
 */
export class HistoryTable {
  /** How many bets came before the row's command. With the row's number it gives the leaf's place. */
  readonly betsBefore = new IntegerColumn();
  readonly hash = new HashColumn();
  /** The roots of the complete runs that are hashed so far. The digest leaves them out, because hashing may lag. */
  readonly runs = new HashColumn();
  readonly digest = new DigestSum();
  /** Newest row; rows are 1 … count. */
  count = 0;
  /** Leaves from the place `from` on are salted with a value derived from this secret. The secret is never shown. */
  salt: { readonly secret: string; readonly from: number } | undefined;

  /** Level 0 is `runs`; each next one has the roots of twice as many leaves. Follows from the runs. */
  readonly #levels: HashColumn[] = [this.runs];
  /** Leaf hashes of the incomplete last run. */
  readonly #tail: HashWords[] = [];
  #runCount = 0;
  readonly #hasher: Hasher;
  readonly #archive: ArchiveTable;
  readonly #files: SegmentReader;

  constructor(hasher: Hasher, archive: ArchiveTable, files: SegmentReader) {
    this.#hasher = hasher;
    this.#archive = archive;
    this.#files = files;
  }

  get tail(): readonly HashWords[] {
    return this.#tail;
  }

  get runCount(): number {
    return this.#runCount;
  }

  /** How many leaves are hashed into the tree. */
  get hashed(): number {
    return this.#runCount * RUN_LEAVES + this.#tail.length;
  }

  /** Adds the leaf of a command other than a bet. */
  append(betsBefore: number, leafHash: HashWords): void {
    const row = ++this.count;
    this.betsBefore.set(row, betsBefore);
    this.hash.set(row, leafHash);
    this.digest.add(this.#hashRow(row));
  }

  betsBeforeOf(row: number): number {
    return row > this.#archive.floor.leaves ? this.betsBefore.get(row) : this.#files.betsBeforeLeaf(row);
  }

  hashOf(row: number): HashWords {
    return row > this.#archive.floor.leaves ? this.hash.get(row) : this.#files.leafHash(row);
  }

  /** Place of a row's leaf; the first leaf has place 0. */
  placeOf(row: number): number {
    return this.betsBeforeOf(row) + row - 1;
  }

  /** Counts the rows whose leaves come before that place. */
  rowsBefore(place: number): number {
    return this.#countRows(
      ({ bets, leaves }) => bets + leaves <= place,
      (row) => this.placeOf(row) < place,
    );
  }

  /** Counts the rows that were added before that bet. */
  rowsBeforeBet(bet: number): number {
    return this.#countRows(
      ({ bets }) => bets <= bet,
      (row) => this.betsBeforeOf(row) < bet,
    );
  }

  /**
   * Counts the leading rows that pass a test. It skips each segment that passes as a whole without reading its file,
   * which may be missing or forgotten.
   */
  #countRows(passesWhole: (segment: Segment) => boolean, passes: (row: number) => boolean): number {
    const archive = this.#archive;
    const { floor } = archive;
    const { leaves } = passesWhole(floor)
      ? floor
      : archive.segment(countWhile(floor.number, (place) => passesWhole(archive.segment(place + 1))));
    return leaves + countWhile(this.count - leaves, (place) => passes(leaves + place + 1));
  }

  /** Frees the rows up to `last`. Call it before the archive's floor rises. */
  dropUpTo(last: number): void {
    const first = this.#archive.floor.leaves + 1;
    for (let row = first; row <= last; row++) this.digest.remove(this.#hashRow(row));
    dropPages([this.betsBefore, ...this.hash.words], first, last + 1);
  }

  /** Takes the next leaf into the tree. */
  addHashed(leafHash: HashWords): void {
    const tail = this.#tail;
    tail.push(leafHash);
    if (tail.length < RUN_LEAVES) return;
    for (let half = RUN_LEAVES / 2; half >= 1; half /= 2) {
      for (let at = 0; at < half; at++) {
        const into = tail[at * 2] as HashWords;
        hashPair(NODE_PREFIX, into, tail[at * 2 + 1] as HashWords, into);
        tail[at] = into;
      }
    }
    const root = tail[0] as HashWords;
    tail.length = 0;
    this.#addRun(root);
  }

  /** Rebuilds the upper levels after a snapshot has filled the columns. */
  *restore(count: number, runCount: number): Steps {
    this.count = count;
    yield* eachRow(1, runCount, (run) => this.#addRun(this.runs.get(run, right)));
  }

  /** Returns the hash of a leaf in the incomplete last run, and undefined for all other leaves. */
  tailHash(place: number): HashWords | undefined {
    return this.#tail[place - this.#runCount * RUN_LEAVES];
  }

  /**
   * Returns the root of a complete subtree if it is stored. `leaves` is 256 times a power of two, and divides `start`.
   */
  storedRoot(start: number, leaves: number): HashWords | undefined {
    if (start + leaves > this.#runCount * RUN_LEAVES) return undefined;
    let level = 0;
    for (let size = RUN_LEAVES; size < leaves; size *= 2) level++;
    return this.#levels[level]?.get(start / leaves + 1);
  }

  *rehash(): Steps {
    this.digest.reset();
    yield* eachRow(this.#archive.floor.leaves + 1, this.count, (row) => this.digest.add(this.#hashRow(row)));
  }

  #addRun(root: HashWords): void {
    let row = ++this.#runCount;
    this.runs.set(row, root);
    for (let level = 0; row % 2 === 0; level++) {
      const below = this.#levels[level] as HashColumn;
      hashPair(NODE_PREFIX, below.get(row - 1, left), below.get(row, right), right);
      row /= 2;
      const above = (this.#levels[level + 1] ??= new HashColumn());
      above.set(row, right);
    }
  }

  #hashRow(row: number): Hasher {
    const { values } = this.#hasher;
    values[0] = row;
    values[1] = this.betsBefore.get(row);
    values.set(this.hash.get(row, left), 2);
    return this.#hasher.numbers(TAG.history, 2 + HASH_WORDS);
  }
}
