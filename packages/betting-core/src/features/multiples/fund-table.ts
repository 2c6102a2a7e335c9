// The fund of multiples: house money in escrow, which takes their costs and pays their payouts.

import type { UserId } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { RecordTable } from "../../kernel/snapshot/record-table.ts";
import { MULTIPLES_FUND } from "./multiples-tables.ts";

interface FundSums {
  readonly movedIn: number;
  readonly staked: number;
  readonly paid: number;
}

const NO_SUMS: FundSums = { movedIn: 0, staked: 0, paid: 0 };

/** The table has one row, once money has moved. */
export class FundTable extends RecordTable<FundSums> {
  readonly #state: BookState;

  constructor(state: BookState) {
    super(state.hasher, MULTIPLES_FUND);
    this.#state = state;
  }

  get sums(): FundSums {
    return this.get(1) ?? NO_SUMS;
  }

  get amount(): number {
    const { movedIn, staked, paid } = this.sums;
    return movedIn + staked - paid;
  }

  /** The fund has this much beyond its reserve. Payouts can make it negative for a while. */
  get free(): number {
    return this.amount - this.#state.multiplesIndex.reserves.total;
  }

  /** Changes the fund and the escrow that holds it. The caller books the other side. */
  add({ movedIn = 0, staked = 0, paid = 0 }: Partial<FundSums>): void {
    const { sums } = this;
    this.put(1, { movedIn: sums.movedIn + movedIn, staked: sums.staked + staked, paid: sums.paid + paid });
    this.#state.counters.escrow += movedIn + staked - paid;
  }

  /** Moves house money in, or back if the amount is negative, and notes that in the audit log. */
  moveIn(amount: number, actor: UserId, reason: string): void {
    const { counters } = this.#state;
    const before = { house: counters.house, fund: this.amount };
    counters.house -= amount;
    this.add({ movedIn: amount });
    this.#state.note("fundMultiples", {
      actor,
      reason,
      before,
      after: { house: counters.house, fund: this.amount },
    });
  }
}
