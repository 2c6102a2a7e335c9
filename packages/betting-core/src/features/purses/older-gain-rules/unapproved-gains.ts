// This folder serves books that still have `reviewGains`, `holdSaleGains`, or `pendingMoney` without `reviewProfit`. These
// rules guess which gains are suspect, and miss some. A new book bounds all profit instead: see features/reviews.
//
// Gains at prices that one person could have made are counted until an admin approves them. Nothing else ends that: not
// time, and not a result. With two admins that holds for every cash-out, because it pays without a result that the second
// one would see. The rule `reviewGains` adds unusual wins, and needs no second admin.

import type { BookState } from "../../../all-features/book-state.ts";
import { dayOf } from "../../results/count-result.ts";
import { peopleBehind } from "../../pricers/pricers-table.ts";
import { defaultLimitOf, rulesOf } from "../../../kernel/house/rules.ts";
import { lacksResult } from "../is-open.ts";
import type { MovedOdds } from "./moved-odds.ts";
import type { Cause, Gain } from "../pending-table.ts";
import { isSame, type SaleChange, type Staked } from "../purses-table.ts";

/** An account has at most so many gains. Then the two oldest of one kind become one. */
export const GAINS_MAX = 16;
const PEOPLE_MAX = 16;
/** A customer's unusual gains wait beyond one part in so many of the default limit. */
const CUSTOMER_PARTS = 10;
/** A streak is a profit of more than so many default limits in so many days. By default, no one bet can win that much. */
const STREAK_LIMITS = 5;
const STREAK_DAYS = 7;

/** A bet's result, or a cash-out, pays more or less above its stake than before. */
export interface GainChange {
  readonly account: number;
  readonly position: Staked;
  /** How many bets have won, or 0 for a cash-out. */
  readonly wins: number;
  /** The log index at which the customer made the cash-out, or placed the bet that has won. */
  readonly index: number;
  readonly stake: number;
  readonly games: readonly number[];
  /** Signed. */
  readonly amount: number;
  readonly moved: MovedOdds | undefined;
  /** Add this to the sums of results to get the customer's profit before the change. */
  readonly uncounted: number;
}

/** A cash-out was made, undone or priced again. The sums of results have it already. */
export function gainOfCashOut(change: SaleChange): GainChange {
  const { account, position, index, stake, games, moved, before, after } = change;
  const amount = Math.max(stake, after ?? 0) - Math.max(stake, before ?? 0);
  return { account, position, wins: 0, index, stake, games, amount, moved, uncounted: 0 - amount };
}

/** Returns the account's gains after the change. @param allowed the book's sum of the gains that do not wait */
export function gainsAfter(
  state: BookState,
  gains: readonly Gain[],
  change: GainChange,
  allowed: number = state.pending.allowed,
): readonly Gain[] {
  const { position, wins, stake, games, amount } = change;
  if (amount <= 0) return withoutGain(state, gains, change);
  const cause = causeOf(state, change);
  if (cause === null && (wins > 0 || !countsCashOut(state, games))) return gains;
  const by = peopleBehind(state, games);
  if (by?.length === 0) return gains;
  const limit = defaultLimitOf(rulesOf(state));
  const unusual = gains.reduce((sum, gain) => sum + (gain.cause === null ? 0 : gain.amount), amount);
  const waits = allowed + amount > limit || (cause !== null && CUSTOMER_PARTS * unusual > limit);
  const { at, index } = state;
  const [from, cashOuts] = wins > 0 ? [change.index, 0] : [index, 1];
  return bounded([
    ...gains,
    { of: position, at, from, index, cashOuts, wins, stake, amount, waits, by, cause },
  ]);
}

/** Returns the recent profit of the account's person, if it is a streak. */
export function streakOf(state: BookState, account: number, uncounted: number): Cause | null {
  const today = dayOf(state.at);
  let profit = uncounted;
  for (const each of state.persons.accountsOf(account))
    for (let day = today - STREAK_DAYS + 1; day <= today; day++)
      profit += state.results.ofAccount(day, each)?.result ?? 0;
  return profit > STREAK_LIMITS * defaultLimitOf(rulesOf(state)) ? { profit } : null;
}

function causeOf(state: BookState, { account, moved, uncounted }: GainChange): Cause | null {
  return state.rules?.reviewGains === true ? (moved ?? streakOf(state, account, uncounted)) : null;
}

/** Whether the gain of every cash-out counts, unless only the server's own feeds have made its prices. */
export function countsAllCashOuts(state: BookState): boolean {
  const { rules, watch, cashierHooks } = state;
  const { pendingMoney = false, reviewGains = false, payments } = rules ?? {};
  const isReplaced = payments === "cashier" && cashierHooks.boundsProfit.some((hook) => hook(state));
  return watch.now.needsApproval && ((pendingMoney && !isReplaced) || reviewGains);
}

/** Without a second admin, a cash-out at the model's prices in play is ordinary: the match has made its gain. */
function countsCashOut(state: BookState, games: readonly number[]): boolean {
  if (countsAllCashOuts(state)) return true;
  const followsMatch = (id: number): boolean => {
    const { trading, text } = state.games.get(id)!;
    return trading?.byModel === true && text.startsAt <= state.at;
  };
  const isRepriced = (id: number): boolean =>
    lacksResult(state, id) && (state.games.get(id)!.quotes?.changes ?? 0) > 0 && !followsMatch(id);
  return state.rules?.reviewGains === true && peopleBehind(state, games.filter(isRepriced))?.length !== 0;
}

/** What waits goes first. A joined gain has the bet under another one's name, so its log index and its cause find it. */
function withoutGain(state: BookState, gains: readonly Gain[], change: GainChange): readonly Gain[] {
  const { position, index, games, moved } = change;
  const isWin = change.wins > 0;
  const isNamed = (gain: Gain): boolean => isSame(gain.of, position);
  const isWithin = (gain: Gain): boolean =>
    gain.cashOuts + gain.wins > 1 &&
    gain.from <= index &&
    index < gain.index &&
    (!isWin || hasMovedOdds(gain) === (moved !== undefined)) &&
    peopleBehind(state, games)?.length !== 0;
  let [after, left] = [gains, 0 - change.amount];
  for (const hasIt of [isNamed, isWithin]) {
    for (const waits of [true, false]) {
      after = after.map((gain) => {
        if (gain.waits !== waits || (gain.cashOuts === 0) !== isWin || !hasIt(gain)) return gain;
        const taken = Math.min(left, gain.amount);
        left -= taken;
        return { ...gain, amount: gain.amount - taken };
      });
    }
  }
  return left + change.amount === 0 ? gains : after.filter(({ amount }) => amount > 0);
}

function bounded(gains: readonly Gain[]): readonly Gain[] {
  if (gains.length <= GAINS_MAX) return gains;
  // There are fewer kinds than places.
  const twinOf = (gain: Gain) => gains.find((other) => other !== gain && isOneKind(gain, other));
  const older = gains.find((gain) => !gain.waits && twinOf(gain)) ?? gains.find(twinOf)!;
  const newer = twinOf(older)!;
  const by = older.by && newer.by && [...new Set([...older.by, ...newer.by])];
  const both: Gain = {
    ...newer,
    from: Math.min(older.from, newer.from),
    cashOuts: older.cashOuts + newer.cashOuts,
    wins: older.wins + newer.wins,
    stake: older.stake + newer.stake,
    amount: older.amount + newer.amount,
    by: by !== null && by.length <= PEOPLE_MAX ? by : null,
  };
  return gains.filter((gain) => gain !== older).map((gain) => (gain === newer ? both : gain));
}

function isOneKind(one: Gain, other: Gain): boolean {
  return (
    one.waits === other.waits &&
    (one.wins === 0) === (other.wins === 0) &&
    (one.cause === null) === (other.cause === null) &&
    hasMovedOdds(one) === hasMovedOdds(other)
  );
}

function hasMovedOdds({ cause }: Gain): boolean {
  return cause !== null && "odds" in cause;
}
