// What one entry decided about all bets of a game: its result, the one before, and the ledger rows that it reserved.
// Everything that follows for a bet or an account is a function of this.

import { BET, CAUSE } from "../base/codes.ts";
import type { LogIndex, UnixMillis } from "../base/units.ts";
import type { BalanceCause } from "../events.ts";
import type { GameRecord } from "../games/game-record.ts";
import type { Ruling } from "../games/game-result.ts";
import { isWithdrawn, standingStakeOf } from "../games/standing.ts";
import type { KernelState } from "../state.ts";
import { paidByRule, type PayoutRule, payoutRuleOf } from "./payout-rule.ts";

export interface Settlement {
  readonly game: number;
  /** Log index and time of the entry. */
  readonly index: LogIndex;
  readonly at: UnixMillis;
  /** The result that this one replaces, or null if the bets were open until then. */
  readonly before: Ruling | null;
  readonly after: Ruling;
  /** The settlement has reserved the ledger rows from base + 1 on, in the order of the game's bets. */
  readonly base: number;
  readonly bets: number;
}

/** One ledger row that a settlement owes to an account. */
export interface OwedRow {
  readonly row: number;
  readonly bet: number;
  readonly cause: number;
  /** What the account gains; below 0 if something is taken back. */
  readonly gain: number;
  /** How much leaves the account's open stake. */
  readonly released: number;
}

/** Returns the cause that the balance events of this settlement name. */
export function balanceCauseOf({ before, after }: Settlement): BalanceCause {
  if (before !== null) return "adjustment";
  return after.type === "winner" || after.type === "shared" || after.type === "graded"
    ? "settlement"
    : "refund";
}

/** A settlement needs one row a bet. A correction needs two: the reversal and the new payout. */
function rowsPerBet({ before }: Settlement): number {
  return before === null ? 1 : 2;
}

export function lastRowOf(settlement: Settlement): number {
  return settlement.base + settlement.bets * rowsPerBet(settlement);
}

/**
 * Returns the first of the rows that are reserved for a bet.
 *
 * @param place the bet's place among the bets of its game, 1 for the oldest
 */
export function firstRowOf(settlement: Settlement, place: number): number {
  return settlement.base + (place - 1) * rowsPerBet(settlement) + 1;
}

/** The place of the bet that a row is reserved for. */
export function placeOfRow(settlement: Settlement, row: number): number {
  return Math.floor((row - settlement.base - 1) / rowsPerBet(settlement)) + 1;
}

/** What a settlement does to the bets on one outcome. */
export interface Effect {
  readonly before: PayoutRule;
  readonly after: PayoutRule;
  /** The cause of the ledger row that closes such a bet. */
  readonly cause: number;
}

/**
 * Returns the effect on each outcome, or undefined where the settlement leaves the bets alone. Later commands do not
 * change the answer. It takes O(outcomes).
 */
export function effectsOf(
  state: KernelState,
  { game: id, before, after }: Settlement,
): (Effect | undefined)[] {
  const game = state.games.get(id) as GameRecord;
  return game.staked.map((_, position) => {
    if (after.type === "withdrawn" ? after.outcome !== position : isWithdrawn(game, position))
      return undefined;
    const now = payoutRuleOf(game, after, position);
    return { before: payoutRuleOf(game, before, position), after: now, cause: closingCause(now) };
  });
}

export function closingCause({ status, pays }: PayoutRule): number {
  if (status === BET.won) return CAUSE.payout;
  return pays === "nothing" ? CAUSE.settled : CAUSE.refund;
}

/** How much of the bet's stake stood when the settlement was made. A move after the result writes its own rows. */
export function stakeCovered(state: KernelState, { game, index }: Settlement, bet: number): number {
  const { bets, departures, games } = state;
  if (departures.count === 0 && !games.isArchived(game)) return bets.stake.get(bet);
  return bets.index.get(bet) <= index ? standingStakeOf(state, bet, index) : 0;
}

/** The sum of a bet's rows; undefined if it gets none. @param stake what the settlement covers of it */
export function gainOf(
  state: KernelState,
  { before, after }: Effect,
  bet: number,
  stake: number,
): number | undefined {
  if (stake === 0) return undefined;
  const given = paidByRule(state, after, bet, stake);
  if (before.status === BET.open) return given;
  const taken = paidByRule(state, before, bet, stake);
  if (given === 0 && taken === 0) return undefined;
  return given === taken && before.status === after.status ? undefined : given - taken;
}

/**
 * Returns the ledger rows that the settlement owes for a bet, in order. Reserved rows that it does not need stay empty.
 *
 * @param effects what `effectsOf` gives for the settlement
 * @param row the first row that is reserved for the bet
 */
export function owedRows(
  state: KernelState,
  settlement: Settlement,
  effects: readonly (Effect | undefined)[],
  bet: number,
  row: number,
): OwedRow[] {
  const { bets } = state;
  const effect = effects[bets.outcome.get(bet)];
  const stake = effect === undefined ? 0 : stakeCovered(state, settlement, bet);
  if (effect === undefined || stake === 0) return [];
  const { before, after, cause } = effect;
  const given = paidByRule(state, after, bet, stake);
  if (settlement.before === null) return [{ row, bet, cause, gain: given, released: stake }];
  const taken = paidByRule(state, before, bet, stake);
  if (given === taken && before.status === after.status) return [];
  const rows: OwedRow[] = [];
  if (taken !== 0) rows.push({ row, bet, cause: CAUSE.adjustment, gain: 0 - taken, released: 0 });
  if (given !== 0) rows.push({ row: row + 1, bet, cause: CAUSE.adjustment, gain: given, released: 0 });
  return rows;
}
