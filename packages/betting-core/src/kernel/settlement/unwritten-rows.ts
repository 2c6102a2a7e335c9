// What pending settlements owe to one account. Every reader adds it to the written rows.

import type { KernelState } from "../state.ts";
import { eachOwnBet, gamesOfOwnBets } from "./own-bets.ts";
import type { AccountNow, Owed, PendingSettlement } from "./pending-settlements.ts";
import type { AccountTotals } from "./settlement-sums.ts";
import { firstRowOf, gainOf, type OwedRow, owedRows, stakeCovered } from "./settlement.ts";

/** The totals of an account take half a kilobyte of the heap, and everybody may read theirs after a final. */
const KNOWN_MAX = 50_000;
/** Marks an account that no pending settlement affects. */
const NOTHING: readonly Owed[] = [];

/** Returns the account with all that it is owed. The first call walks its ledger, unless the settlements have sums. */
export function accountNow(state: KernelState, account: number): AccountNow {
  const { accounts, settlements } = state;
  const written = accounts.lastPosting.get(account);
  const known = settlements.known.get(account);
  if (known !== undefined && known.seq >= written) return known;
  const now = readAccount(state, account, written);
  if (settlements.known.size >= KNOWN_MAX) settlements.known.clear();
  if (now.owed !== NOTHING) settlements.known.set(account, now);
  return now;
}

/** Returns what each pending settlement owes to the account now, oldest settlement first. */
export function owedTo(state: KernelState, account: number): readonly Owed[] {
  const now = accountNow(state, account);
  const written = state.accounts.lastPosting.get(account);
  return now.written === written ? now.owed : readAccount(state, account, written).owed;
}

/** The pending settlements whose unprocessed bets may include some of the account, oldest first. */
export function settlementsAffecting(state: KernelState, account: number): PendingSettlement[] {
  if (state.settlements.isEmpty) return [];
  const owing = new Set(owedTo(state, account).map(({ settlement }) => settlement));
  return settlementsFor(state, account, 0).filter((each) => owing.has(each) || each.credited.has(account));
}

function readAccount(state: KernelState, account: number, written: number): AccountNow {
  const { accounts } = state;
  let balance = accounts.balance.get(account);
  let openStake = accounts.openStake.get(account);
  let seq = written;
  const waiting = settlementsFor(state, account, written).filter(({ credited }) => !credited.has(account));
  if (waiting.length === 0) return { balance, openStake, seq, owed: NOTHING, written };
  const owed: Owed[] = [];
  for (const [at, { gain, released, newest, place }] of owedBySettlement(state, account, waiting).entries()) {
    const settlement = waiting[at] as PendingSettlement;
    const last = newest === 0 ? undefined : rowsOf(state, settlement, newest, place).at(-1);
    if (last === undefined) continue;
    owed.push({ settlement, gain, released, last });
    balance += gain;
    openStake -= released;
    seq = last.row;
  }
  return { balance, openStake, seq, owed, written };
}

/** The settlements after a row that may have bets of the account. Of a long list, most customers have bets in only a few. */
function settlementsFor(state: KernelState, account: number, row: number): PendingSettlement[] {
  const { settlements } = state;
  const count = settlements.countAfter(row);
  const games =
    count < settlements.backlogMin ? undefined : gamesOfOwnBets(state, account, settlements.oldestBet, count);
  return games === undefined ? settlements.after(row) : settlements.ofGamesAfter(games, row);
}

/** What each settlement owes for the account's unprocessed bets. O(1) if it has sums. */
function owedBySettlement(
  state: KernelState,
  account: number,
  waiting: readonly PendingSettlement[],
): readonly AccountTotals[] {
  const walks: Walk[] = [];
  const totals = waiting.map((settlement): AccountTotals => {
    const ready = settlement.sums?.of(state, settlement, account);
    if (ready !== undefined) return ready;
    const { game, done } = settlement;
    const from = done === 0 ? state.order.firstOf(game) : state.order.betAt(game, done + 1);
    const walk: Walk = { settlement, from, gain: 0, released: 0, newest: 0 };
    walks.push(walk);
    return walk;
  });
  if (walks.length > 0) walkBack(state, account, walks);
  return totals;
}

/** The running sums of one settlement during the walk along an account's ledger. */
interface Walk extends AccountTotals {
  readonly settlement: PendingSettlement;
  readonly from: number;
  gain: number;
  released: number;
  newest: number;
}

function walkBack(state: KernelState, account: number, walks: readonly Walk[]): void {
  const { bets } = state;
  const byGame = new Map<number, Walk[]>();
  let from = Number.POSITIVE_INFINITY;
  for (const walk of walks) {
    byGame.set(walk.settlement.game, [...(byGame.get(walk.settlement.game) ?? []), walk]);
    from = Math.min(from, walk.from);
  }
  eachOwnBet(state, account, byGame, from, (bet, game) => {
    for (const walk of byGame.get(game) as Walk[]) {
      if (bet < walk.from) continue;
      const effect = walk.settlement.effects[bets.outcome.get(bet)];
      if (effect === undefined) continue;
      const stake = stakeCovered(state, walk.settlement, bet);
      const gain = gainOf(state, effect, bet, stake);
      if (gain === undefined) continue;
      walk.gain += gain;
      if (walk.settlement.before === null) walk.released += stake;
      if (walk.newest === 0) walk.newest = bet;
    }
  });
}

/** The rows of a bet in a settlement, in order. */
export function rowsOf(
  state: KernelState,
  settlement: PendingSettlement,
  bet: number,
  place: number = state.order.placeOf(settlement.game, bet),
): OwedRow[] {
  return owedRows(state, settlement, settlement.effects, bet, firstRowOf(settlement, place));
}
