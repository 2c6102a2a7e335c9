// Reads the departures of one single: what its customer and staff have decided, and how its stake has moved.

import type { CashOutRecord, DepartureRecord } from "./departures-table.ts";

/** The departures of one bet, oldest first. */
export type BetHistory = readonly DepartureRecord[];

export interface SingleCashOut extends CashOutMade, CashOutRecord {
  /** Its place among the bet's cash-outs, from 0. */
  readonly number: number;
  /** Whether the customer has its price. */
  readonly isPosted: boolean;
}

/** A stake leaves its game, or comes back. Every sale, void and correction of a single consists of such moves. */
export interface Move<Sold extends CashOutRecord = SingleCashOut> {
  readonly bet: number;
  /** How much of the bet's stake stands in its game, before and after. */
  readonly before: number;
  readonly after: number;
  /** Without a cash-out, the move is a void of the whole bet, or the end of one. */
  readonly cashOut: Sold | undefined;
}

export function comesBack({ before, after }: Move<CashOutRecord>): boolean {
  return after > before;
}

export function isVoid(move: Move<CashOutRecord>): boolean {
  return move.cashOut === undefined && !comesBack(move);
}

export function stakeOfMove({ before, after }: Move<CashOutRecord>): number {
  return Math.abs(after - before);
}

/** What the customer gets for the stake that leaves, and gives back when it returns. */
export function priceOfMove(move: Move<CashOutRecord>): number {
  return move.cashOut?.price ?? stakeOfMove(move);
}

/** The move that a record has posted, or undefined for a decision. @param stake the bet's whole stake */
export function moveIn(record: DepartureRecord, stake: number): Move<CashOutRecord> | undefined {
  const { bet, decision, posted, cashOut, undoes, byStart } = record;
  if (decision !== undefined) return undefined;
  const after = standingAfter(record, stake);
  const before = posted?.before ?? stake - after;
  return { bet, before, after, cashOut: byStart === true ? undefined : (cashOut ?? undoes) };
}

/** How much of the stake stood when the entry with that log index began. */
export function standingIn(history: BetHistory, stake: number, index: number): number {
  const last = history.findLast((record) => record.index < index && record.decision === undefined);
  return last === undefined ? stake : standingAfter(last, stake);
}

function standingAfter({ posted, undoes }: DepartureRecord, stake: number): number {
  return posted?.after ?? (undoes === undefined ? 0 : stake);
}

/** Before version 5, every void was a decision, unless a real start made it. */
export function wasVoidedByHand(history: BetHistory): boolean {
  return history.some(({ decision, posted, cashOut, undoes, byStart }) =>
    decision === undefined ? (posted ?? cashOut ?? undoes ?? byStart) === undefined : decision === "void",
  );
}

/** Returns all cash-outs that the customer has made, as they were when the entry with that log index began. */
export function cashOutsIn(
  history: BetHistory,
  stake: number,
  upTo = Number.POSITIVE_INFINITY,
): SingleCashOut[] {
  let cashOuts: SingleCashOut[] = [];
  for (const record of history) {
    const { at, index, decision, posted } = record;
    if (index >= upTo) break;
    if (decision !== undefined) cashOuts = cashOuts.map((each) => ({ ...each, isVoidedByHand: true }));
    const move = moveIn(record, stake);
    if (move?.cashOut === undefined) continue;
    const isPosted = !comesBack(move);
    const number = posted?.cashOut ?? cashOuts.length - (isPosted ? 0 : 1);
    const made = cashOuts[number] ?? { ...move.cashOut, number, at, index, stake: stakeOfMove(move) };
    // Before version 5, a sale was undone for good.
    cashOuts[number] = {
      ...made,
      isPosted,
      ...(!isPosted && posted === undefined && { isVoidedByHand: true }),
    };
  }
  return cashOuts;
}

/** A customer's decision to sell a bet, or a part of it. It stays in the record while the facts speak against it. */
export interface CashOutMade extends Moment {
  /** It sold this much of the stake. For a multiple, that is of each line. */
  readonly stake: number;
  /** Staff have undone it, whatever the facts are. */
  readonly isVoidedByHand?: boolean;
}

/** The time and the log index of an entry. */
export interface Moment {
  readonly at: number;
  readonly index: number;
}
