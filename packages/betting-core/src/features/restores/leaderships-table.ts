import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import { RecordTable } from "../../kernel/snapshot/record-table.ts";
import type { KernelState } from "../../kernel/state.ts";
import { type Leadership, LEADERSHIPS_MAX } from "./log-position.ts";

/** A leadership as the book stores it. */
export interface LoggedLeadership extends Leadership {
  /** The leader's term, or 0 for a restore. A reverted cluster uses its terms again, so this identifies nothing. */
  readonly term: number;
}

/** Row 1 has the whole list. Row 2 keeps the very first leadership once the list has dropped it. */
export class LeadershipsTable extends RecordTable<readonly LoggedLeadership[]> {
  constructor(hasher: Hasher) {
    super(hasher, { tag: 230, section: 230, digestPart: "audit" });
  }

  /** Like the book's index, the list describes the log. A restart or an election must not change the book's digest. */
  override get digest(): DigestSum {
    return new DigestSum();
  }

  get all(): readonly LoggedLeadership[] {
    return this.get(1) ?? [];
  }

  /** The first entry that belongs to a leadership, or infinity. It never changes once it is set. */
  get firstIndex(): number {
    return ((this.get(2) ?? this.all)[0]?.after ?? Number.POSITIVE_INFINITY) + 1;
  }

  /** Begins a leadership with the current entry. */
  begin({ index, previousIndex }: KernelState, id: string, term: number): void {
    // Positions without a leadership also count Raft's own entries.
    const after = this.all.length === 0 ? index - 1 : previousIndex;
    if (this.all.length === LEADERSHIPS_MAX && this.get(2) === undefined)
      this.restore(2, this.all.slice(0, 1));
    this.restore(1, [...this.all, { id, after, term }].slice(-LEADERSHIPS_MAX));
  }
}
