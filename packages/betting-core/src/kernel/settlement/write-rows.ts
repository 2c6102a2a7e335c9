// Writes the ledger rows that settlements reserved, some with each entry. An account that is used meanwhile is credited
// early: its last row is written at once as a summary row, with the whole amount. Its other rows are filled in later.

import { STRIDE } from "../bets/bet-order.ts";
import type { BetFollower } from "../hooks.ts";
import type { KernelState } from "../state.ts";
import type { PendingSettlement } from "./pending-settlements.ts";
import { firstRowOf, type OwedRow, owedRows } from "./settlement.ts";
import { SweptSums } from "./swept-sums.ts";
import { owedTo } from "./unwritten-rows.ts";

/** Does the current entry's share of the pending settlements. */
export function writeDueRows(state: KernelState, isTick: boolean, givesWay: boolean): void {
  // The sums only save time later, so no bet waits for them.
  if (!givesWay) sweepNextSlice(state);
  writeRows(state, state.settlements.take(state.at, isTick, givesWay));
  if (!givesWay) sweepBacklog(state);
}

/** Writes a game's pending rows at once, unless the rows of other games wait before them. O(bets of the game). */
export function writeRowsOf(state: KernelState, gameId: number): void {
  const { settlements, freezes } = state;
  if (!freezes.hasTask("settlements") && settlements.list.every(({ game }) => game === gameId))
    writeRows(state, Number.POSITIVE_INFINITY);
}

/** Processes up to `count` bets, oldest settlement and oldest bet first. */
function writeRows(state: KernelState, count: number): void {
  const { settlements, order } = state;
  let left = count;
  for (let first = settlements.list[0]; first !== undefined && left > 0; first = settlements.list[0]) {
    const end = Math.min(first.bets, first.done + left);
    const followers = followersOf(state, first);
    while (first.done < end && left > 0) {
      if (first.done % STRIDE === 0) prefetch(state, first, end);
      const place = ++first.done;
      const bet = order.betAt(first.game, place);
      const account = state.ownerOf(bet);
      const credited = first.credited.get(account);
      // The sums of a credited account are not read again.
      if (credited === undefined) first.sums?.turn(state, first, place, bet, account);
      const rows = owedRows(state, first, first.effects, bet, firstRowOf(first, place));
      left--;
      for (const follow of followers) left -= follow(bet, account, rows, credited !== undefined);
      for (const owed of rows) {
        if (credited === undefined) write(state, first, owed, account);
        else fillIn(state, first, owed, account, credited);
      }
    }
    if (first.done === first.bets) settlements.finishFirst();
  }
}

function followersOf(state: KernelState, settlement: PendingSettlement): BetFollower[] {
  return state.hooks.settling.map((hook) => hook(state, settlement)).filter((each) => each !== undefined);
}

const owners = new Uint32Array(STRIDE);

/** Prefetches the accounts of the next stretch of bets, up to the place `end`. */
function prefetch(state: KernelState, { game, done, sums }: PendingSettlement, end: number): void {
  const count = Math.min(STRIDE, end - done);
  for (let at = 0; at < count; at++) owners[at] = state.ownerOf(state.order.betAt(game, done + 1 + at));
  state.ahead = state.accounts.touch(owners, count) + (sums?.touch?.(owners, count) ?? 0);
}

/** Adds the next slice of bets to the sums of the oldest settlement, if its game is large. */
function sweepNextSlice(state: KernelState): void {
  const { list, sweeps } = state.settlements;
  const [first] = list;
  if (first === undefined || first.bets < sweeps.betsMin) return;
  first.sums ??= new SweptSums(state.accounts.count, first.bets, true);
  first.sums.sweep(state, first, sweeps.betsPerEntry);
}

/** Sums the next small games of a long list, so that the next bet of a customer need not read all their bets on them. */
function sweepBacklog(state: KernelState): void {
  const { settlements, accounts } = state;
  const { list, sweeps } = settlements;
  if (list.length < settlements.backlogMin) return;
  for (let left = sweeps.betsPerEntry; settlements.swept < list.length; settlements.swept++) {
    const next = list[settlements.swept] as PendingSettlement;
    if (next.bets >= sweeps.betsMin) continue;
    next.sums ??= new SweptSums(accounts.count, next.bets, false);
    left -= next.sums.sweep(state, next, left);
    if (left === 0) return;
  }
}

/**
 * Credits an account with all that it is owed, by one summary row for each settlement. Call it before posting to the
 * account.
 */
export function credit(state: KernelState, account: number): void {
  for (const hook of state.hooks.crediting) hook(state, account);
  for (const { settlement, gain, released, last } of owedTo(state, account)) {
    write(state, settlement, { ...last, gain, released }, account);
    settlement.credited.set(account, last.row);
  }
  // The row that follows would outdate these totals anyway.
  state.settlements.known.delete(account);
}

function write(state: KernelState, settlement: PendingSettlement, owed: OwedRow, account: number): void {
  const { accounts, ledger, counters } = state;
  const { row, bet, cause, gain, released } = owed;
  const { at, index } = settlement;
  const balance = accounts.balance.get(account) + gain;
  const openStake = accounts.openStake.get(account) - released;
  const previous = accounts.lastPosting.get(account);
  ledger.write(row, { account, cause, reference: bet, balance, previous, at, index });
  accounts.update(account, balance, openStake, row);
  counters.owed -= gain;
}

/** Writes a row of a credited account, and links it in before the summary row. */
function fillIn(
  { ledger }: KernelState,
  { at, index }: PendingSettlement,
  { row, bet, cause, gain }: OwedRow,
  account: number,
  last: number,
): void {
  ledger.writeBefore(last, row, gain, { account, cause, reference: bet, at, index });
}
