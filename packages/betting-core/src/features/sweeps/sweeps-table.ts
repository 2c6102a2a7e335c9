// Some changes concern every market, which is too much work for one entry. A sweep takes such a change through the book in
// slices, and this table says how far each sweep has come. It is empty nearly all the time.

import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import { RecordTable } from "../../kernel/snapshot/record-table.ts";

/** The row of each sweep. `restore` goes through the ids of games, the two of risk through bets, and the others through fixtures. */
export const SWEEP = {
  restore: 1,
  refusedGuesses: 2,
  thinGuesses: 3,
  raise: 4,
  singlesAtRisk: 5,
  multiplesAtRisk: 6,
  /** This one goes through accounts. */
  paidIn: 8,
  /** These two go through the ids of games. */
  emergency: 9,
  sureWins: 10,
} as const;

export type SweepRow = (typeof SWEEP)[keyof typeof SWEEP];

/** The ids from `next` to `last` are still to do. Higher ones came after the change, and know of it. */
export interface SweepRest {
  readonly next: number;
  readonly last: number;
}

export class SweepsTable extends RecordTable<SweepRest> {
  isEmpty = true;

  constructor(hasher: Hasher) {
    super(hasher, { tag: 160, section: 160, digestPart: "games" });
  }

  /** Whether the sweep has yet to reach that id. */
  isAhead(row: SweepRow, id: number): boolean {
    const rest = this.get(row);
    return rest !== undefined && rest.next <= id && id <= rest.last;
  }

  override restore(row: number, rest: SweepRest): void {
    super.restore(row, rest);
    this.isEmpty = false;
  }

  override remove(row: number): void {
    super.remove(row);
    this.isEmpty = this.entries().next().done === true;
  }
}
