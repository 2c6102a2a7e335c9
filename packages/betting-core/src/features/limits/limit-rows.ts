// What a ledger row means for its owner's limits. The sliding sums and the sums by day both count by this.

import { BET, CAUSE, multipleCauseOf, refersToSubsidy } from "../../kernel/base/codes.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { unsoldOf } from "../due/unsold.ts";
import { standingStakeOf } from "../../kernel/games/standing.ts";
import { betStatusOf } from "../../kernel/bets/bet-view.ts";
import type { Use } from "./day-sums.ts";
import { WINDOW_MS } from "./limit-windows.ts";

/** A stake's ledger row and time, and how much of it has gone back because its bet is void now. */
export interface Stake {
  readonly row: number;
  readonly at: number;
  readonly returned: number;
}

/** A single that becomes void, or stops being void, gets a row with such a cause. */
const CHANGES_VOID: ReadonlySet<number> = new Set([CAUSE.refund, CAUSE.adjustment, CAUSE.saleUndone]);

export function countsForLimits(cause: number): boolean {
  return (
    cause === CAUSE.stake ||
    cause === CAUSE.payout ||
    cause === CAUSE.deposit ||
    CHANGES_VOID.has(cause) ||
    refersToSubsidy(cause) ||
    multipleCauseOf(cause) !== undefined
  );
}

/** @param gained the row's amount as the user sees it: a stake is below 0, and so is a win that a correction takes back */
export function useOfRow(state: BookState, row: number, gained: number): Use {
  const cause = state.ledger.cause.get(row);
  if (cause === CAUSE.deposit) return { deposit: gained, stake: 0, loss: 0 };
  const isStake =
    cause === CAUSE.multipleStake ||
    cause === CAUSE.subsidy ||
    (cause === CAUSE.stake && !isCorrection(state, row));
  return { deposit: 0, stake: isStake ? 0 - gained : 0, loss: 0 - gained };
}

/** A correction's stake is that of the bet which it replaces, and counts at that bet's time. */
function isCorrection({ departures, ledger }: BookState, stakeRow: number): boolean {
  const bet = ledger.reference.get(stakeRow);
  return departures.originalOf(bet) !== bet;
}

/** Returns the stake that this row may have given back, or taken again. */
export function stakeBehind(state: BookState, row: number): Stake | undefined {
  const { ledger, multiples } = state;
  const cause = ledger.cause.get(row);
  if (CHANGES_VOID.has(cause)) return stakeOfSingle(state, ledger.reference.get(row));
  if (cause === CAUSE.subsidyReturn || cause === CAUSE.subsidyCorrection) {
    const { amount, end, ...taken } = state.subsidies.get(ledger.reference.get(row))!;
    return { row: taken.row, at: taken.at, returned: end?.isCalledOff === true ? amount : 0 };
  }
  if (cause === CAUSE.multipleStake || multipleCauseOf(cause) === undefined) return undefined;
  const multiple = multiples.held(ledger.reference.get(row));
  if (multiple === undefined) return undefined;
  const returned = multiple.status === "void" ? unsoldOf(multiple).cost : 0;
  return { row: multiple.firstRow, at: multiple.placedAt, returned };
}

/** Returns undefined for a stake that is known to be older than every window. */
export function stakeOfSingle(state: BookState, bet: number): Stake | undefined {
  const { archive, at, bets, daySums, departures } = state;
  // A game that has left before its ledger rows has been closed for a month: see `isStillRead`.
  if (daySums.cover(at) && archive.isArchived(bet)) return undefined;
  const isArchiveYoung = daySums.start !== undefined || archive.floor.at > at - WINDOW_MS.month;
  const tooOld = isArchiveYoung ? 0 : archive.floor.bets;
  const original = bet > tooOld ? departures.originalOf(bet) : 0;
  if (original <= tooOld) return undefined;
  const newest = departures.successorOf(original);
  const isVoid = betStatusOf(state, newest) === BET.void;
  // A void bet has no stake standing, and one that a result has voided has what was not sold.
  const returned = isVoid ? standingStakeOf(state, newest) || bets.stake.get(newest) : 0;
  return { row: bets.posting.get(original), at: bets.at.get(original), returned };
}
