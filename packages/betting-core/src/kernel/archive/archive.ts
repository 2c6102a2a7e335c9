// Old rows leave memory for files, which are called segments. The tables read them from there, so no rule needs to know
// where a row is. The feature `archive` decides when rows leave.

/** A stretch of the book that is in a file. The counts include all earlier segments. */
export interface Segment {
  /** Segments are numbered from 1. */
  readonly number: number;
  /** The hash of the segment's file, as a majority reported it. */
  readonly hash: string;
  /** No row of it is newer than this log time, and no later ledger row is older. */
  readonly at: number;
  /** Log index of its newest ledger row. */
  readonly index: number;
  readonly ledger: number;
  readonly bets: number;
  /** How many leaves of the history are archived, not counting those of bets. */
  readonly leaves: number;
  readonly audit: number;
  /** How many permanent keys are archived: those of deposits, withdrawals and cash-outs. */
  readonly keys: number;
  readonly accounts: number;
  /** How many games were archived with this segment. This count does not include earlier segments. */
  readonly games: number;
  /** The rows of other tables in this segment alone, such as multiples: each table's tag, and how many. */
  readonly records?: readonly (readonly [tag: number, rows: number])[];
}

/** Where a book reads its archive. */
export interface ArchiveFiles {
  /**
   * One block, exactly as `SegmentDraft.blocks` gave it. The book does not check it.
   *
   * @param block the first one has 0
   * @throws ArchiveError `ARCHIVE_UNAVAILABLE` if the block is missing or damaged
   */
  read(segment: Segment, block: number): Uint8Array;
}
