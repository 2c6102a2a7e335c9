// What a bet is due. It follows from the bet's own record and from the facts as they stand, and from nothing else. A
// correction changes one of the two, and the book posts the difference, so the order of corrections cannot matter.
// docs/reference/settlement.md has the same rules in words.

import type { CashOutMade } from "../../kernel/bets/bet-history.ts";
import type { BetStatus } from "../../kernel/views.ts";
import type { MultipleRecord } from "../multiples/multiple-record.ts";
import type { Facts } from "./facts.ts";
import { readMultiple } from "./read-multiple.ts";
import { readSingle, type SingleRecord } from "./read-single.ts";

/** What singles and multiples have in common. */
export interface BetRecord<Made extends CashOutMade> {
  readonly stake: number;
  readonly isVoidedByHand: boolean;
  /** Oldest first. */
  readonly cashOuts: readonly Made[];
}

/** The state of a bet, and its money. */
export interface Due {
  /** This is what became of the unsold stake, or `cashedOut` if none is left. */
  readonly status: BetStatus;
  /** All that the bet pays: the prices of its cash-outs, and the payout of its unsold stake once that has ended. */
  readonly payout: number;
  readonly unsold: number;
  /** Each cash-out has its price here, or null if it does not count. */
  readonly prices: readonly (number | null)[];
  /** The bet never stood, so it pays its stake back whatever the results are. */
  readonly isCancelled: boolean;
}

/** A multiple's legs also have their present grades. */
export interface MultipleDue extends Due, Pick<MultipleRecord, "parts"> {}

/** What the facts say about one bet. Singles and multiples differ only in this. */
export interface Reading<Made> {
  /** What a stake of 1 costs: a multiple has it on each of its lines. */
  readonly lines: number;
  /** Whether the whole bet was placed at a time that is void. */
  readonly isLate: boolean;
  /** Returns null if the facts undo the cash-out. */
  priceOf(cashOut: Made): number | null;
  /** What the results make of so much of the stake. */
  resultOn(stake: number): Pick<Due, "status" | "payout">;
}

/** Returns the state of a bet and all that it is due. It changes nothing, and never asks what has been paid. */
export function dueOf(bet: SingleRecord, facts: Facts): Due;
export function dueOf(bet: MultipleRecord, facts: Facts): MultipleDue;
export function dueOf(bet: SingleRecord | MultipleRecord, facts: Facts): Due | MultipleDue {
  if (!("parts" in bet)) return dueBy(bet, readSingle(bet, facts));
  const reading = readMultiple(bet, facts);
  const { status, payout, unsold, prices, isCancelled } = dueBy(bet, reading);
  return { status, payout, unsold, prices, isCancelled, parts: reading.parts };
}

const ALL_SOLD = { status: "cashedOut", payout: 0 } as const;

function dueBy<Made extends CashOutMade>(bet: BetRecord<Made>, reading: Reading<Made>): Due {
  const { stake, cashOuts } = bet;
  if (bet.isVoidedByHand || reading.isLate) {
    const prices = cashOuts.map(() => null);
    return { status: "void", payout: stake * reading.lines, unsold: stake, prices, isCancelled: true };
  }
  let unsold = stake;
  let fetched = 0;
  const prices = cashOuts.map((cashOut) => {
    // A customer may have sold the same stake again while an earlier cash-out did not count. The earlier one wins.
    const price = cashOut.isVoidedByHand === true || cashOut.stake > unsold ? null : reading.priceOf(cashOut);
    if (price === null) return null;
    unsold -= cashOut.stake;
    fetched += price;
    return price;
  });
  const { status, payout } = unsold === 0 ? ALL_SOLD : reading.resultOn(unsold);
  return { status, payout: fetched + payout, unsold, prices, isCancelled: false };
}

/** Returns the record after staff have undone all its cash-outs. */
export function withoutCashOuts<Bet extends BetRecord<CashOutMade>>(bet: Bet): Bet {
  return { ...bet, cashOuts: bet.cashOuts.map((cashOut) => ({ ...cashOut, isVoidedByHand: true })) };
}
