// The fund of multiples: house money in escrow, which takes their costs and pays their payouts.

import { trusted } from "../../base/units.ts";
import type { BookState } from "../../state/book-state.ts";
import type { MultiplesTotalsView } from "./views.ts";

/** The only row of its table. The fund is movedIn + staked − paid. */
export interface FundRecord {
  readonly movedIn: number;
  readonly staked: number;
  readonly paid: number;
}

const NO_FUND: FundRecord = { movedIn: 0, staked: 0, paid: 0 };

export function fundOf({ multiplesIndex }: BookState): number {
  return multiplesIndex.fund;
}

/** What the fund has beyond its reserve. Payouts can make it negative for a while. */
export function freeOf(state: BookState): number {
  return fundOf(state) - state.multiplesIndex.reserves.total;
}

/** Changes the fund and the escrow that holds it. The caller books the other side: the house, or a customer. */
export function changeFund(
  state: BookState,
  { movedIn = 0, staked = 0, paid = 0 }: Partial<FundRecord>,
): void {
  const before = state.multiplesFund.get(1) ?? NO_FUND;
  state.multiplesFund.put(1, {
    movedIn: before.movedIn + movedIn,
    staked: before.staked + staked,
    paid: before.paid + paid,
  });
  state.counters.escrow += movedIn + staked - paid;
}

export function multiplesTotals(state: BookState): MultiplesTotalsView {
  const { staked, paid } = state.multiplesFund.get(1) ?? NO_FUND;
  const { reserves, count, queue } = state.multiplesIndex;
  return {
    fund: trusted(fundOf(state)),
    reserved: trusted(reserves.total),
    free: trusted(freeOf(state)),
    open: count,
    staked: trusted(staked),
    paid: trusted(paid),
    pending: queue.length,
  };
}
