// The tables of multiples.

import { canonicalJson } from "../../kernel/base/canonical-json.ts";
import { BET } from "../../kernel/base/codes.ts";
import { Hasher } from "../../kernel/base/hash/hasher.ts";
import { ArchivedTable } from "../archived-rows/archived-table.ts";
import type { SegmentReader } from "../../kernel/archive/segment-reader.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import { FINAL_AFTER_MS, type MultipleRecord } from "./multiple-record.ts";
import { HEAD, type MultipleRow, recordOf } from "./multiple-row.ts";

/** A row is a game that multiples have picked. */
export const MULTIPLE_GAMES: TableDeclaration = { tag: 51, section: 31, digestPart: "games", isBusy: true };
/** A row is an account, and names its newest multiple. */
export const NEWEST_MULTIPLES: TableDeclaration = {
  tag: 52,
  section: 32,
  digestPart: "accounts",
  isPacked: true,
};
export const MULTIPLES_FUND: TableDeclaration = {
  tag: 53,
  section: 33,
  digestPart: "counters",
  isBusy: true,
};

/** The longest row has fewer numbers than this. */
const scratch = new Float64Array(256);
const words = new Int32Array(scratch.buffer);
const rowHasher = new Hasher();

/** A row is a multiple. Final ones leave memory with the archive. */
export class MultiplesTable extends ArchivedTable<MultipleRow> {
  constructor(hasher: Hasher, files: SegmentReader) {
    super(hasher, files, {
      tag: 50,
      section: 30,
      digestPart: "bets",
      endedAt: ({ numbers }) => (numbers[HEAD.status] === BET.open ? undefined : numbers[HEAD.changedAt]),
      finalAfterMs: FINAL_AFTER_MS,
      onLeave({ multiplesIndex, risk }, id, row) {
        const multiple = recordOf(row);
        multiplesIndex.remove(id, multiple);
        risk.countMultiple(id, multiple, -1);
      },
      hash(to, { numbers, corrections, sale, cashOuts, partRows }) {
        for (let at = 0; at < numbers.length; at++) scratch[at] = numbers[at]!;
        const { low, high } = rowHasher.row(0, 0, words, 0, 2 * numbers.length);
        to.word(low)
          .word(high)
          .text(corrections === undefined ? "" : JSON.stringify(corrections));
        if (sale !== undefined) to.text(JSON.stringify([sale.at, sale.cutBp, sale.worths, sale.lastGame]));
        if ((cashOuts ?? partRows) !== undefined) to.text(canonicalJson([cashOuts, partRows]));
      },
    });
  }

  /** Returns the multiple if it is in memory. One that has left memory is final. */
  held(id: number): MultipleRecord | undefined {
    const row = this.inMemory(id);
    return row && recordOf(row);
  }

  /** Returns the multiple from memory or from its file. @throws ArchiveError */
  read(id: number): MultipleRecord | undefined {
    const row = this.get(id);
    return row && recordOf(row);
  }

  /** Yields the multiples in memory, by ascending id. */
  *allHeld(): Generator<readonly [number, MultipleRecord]> {
    for (const [id, row] of this.entries()) yield [id, recordOf(row)];
  }
}
