// How long the price of a cash-out is pending, and how much of a balance has come from it. Both follow from the book when
// somebody asks, so neither a result nor the end of a hold has any work to do.

import { mulDivCeil } from "../../base/numbers/mul-div.ts";
import type { BookState } from "../../state/book-state.ts";
import { matchesDeciding, spansOfGoals } from "../../state/tables/deciding-matches.ts";
import { betViewUnder, fateOf } from "../../state/views/bet-view.ts";
import { isOpenBet, lacksResult } from "./is-open.ts";
import { DAY_MS } from "./limit-windows.ts";
import { type Gain, type Hold, type Pending, type PendingStake, sumOfGains } from "./pending-table.ts";
import { isSame, type SaleChange, type Staked } from "./purses-table.ts";

export const PENDING_MS = DAY_MS;
/** An account has at most so many holds. Then the two that are closest in time become one. */
export const PENDING_HOLDS_MAX = 32;
/** The holds of an account follow at most so many open bets. */
export const PENDING_STAKES_MAX = 64;
const GAMES_MAX = 64;

/** Returns the holds that last at that time. */
export function holdsAt(state: BookState, { holds, gains }: Pending, at: number): Hold[] {
  return holds.filter((hold) => awaitsResult(state, hold, at) || isInInbox(state, hold, gains, at));
}

export function awaitsResult(state: BookState, hold: Hold, at: number): boolean {
  return at < hold.at + PENDING_MS && (hold.games?.some((game) => lacksResult(state, game)) ?? true);
}

export function isInInbox(state: BookState, hold: Hold, gains: readonly Gain[], at: number): boolean {
  return waitingIn(hold, gains) > 0 || isLate(state, hold, at) || isAskedAbout(state, hold, at);
}

/** How much of the balance has come from a hold: what was not staked, and what its stakes have returned. */
export function moneyOf(state: BookState, hold: Hold, all: readonly Hold[]): number {
  return Math.max(0, hold.amount + sum(hold.stakes.map((stake) => returnOf(state, stake, all))));
}

export function moneyOfAll(state: BookState, holds: readonly Hold[]): number {
  return sum(holds.map((hold) => moneyOf(state, hold, holds)));
}

/** @param amount the part of the new money that the gift has not taken */
export function withCashOut(
  state: BookState,
  holds: readonly Hold[],
  { position, games: all }: SaleChange,
  price: number,
  amount: number,
): Hold[] {
  const { at } = state;
  const games = all.filter((game) => lacksResult(state, game));
  const fixtures = [...new Set(games.flatMap((id) => matchesDeciding(state, state.games.get(id)!)))];
  const hold = { of: position, from: at, at, isJoined: false, price, amount, games, fixtures, stakes: [] };
  const added = [...holds, hold];
  if (added.length <= PENDING_HOLDS_MAX) return added;
  const gaps = holds.map(({ from }, place) => added[place + 1]!.at - from);
  const place = gaps.indexOf(Math.min(...gaps));
  return added.toSpliced(place, 2, joined(added[place]!, added[place + 1]!));
}

/** A cash-out that is undone, or priced lower, has paid less. A joined hold may have it under another bet's name. */
export function withoutPrice(holds: readonly Hold[], sold: Staked, lost: number): Hold[] {
  let left = lost;
  const lower = (hold: Hold, mayHaveIt: boolean): Hold => {
    const taken = mayHaveIt ? Math.min(left, hold.price) : 0;
    left -= taken;
    return { ...hold, price: hold.price - taken, amount: hold.amount - taken };
  };
  return holds
    .map((hold) => lower(hold, isSame(hold.of, sold)))
    .map((hold) => lower(hold, hold.isJoined))
    .filter(({ price }) => price > 0);
}

/**
 * Takes a stake from the holds, oldest first. A hold that has no room for the bet is not used up, so whatever the bet
 * returns fills it again.
 *
 * @param needed the part of the stake that the gift does not cover
 * @returns the holds, and how much of the stake was pending money
 */
export function withStake(
  state: BookState,
  { holds, gains }: Pick<Pending, "holds" | "gains">,
  { of, stake }: Omit<PendingStake, "part">,
  needed: number,
): { readonly holds: Hold[]; readonly taken: number } {
  const isFull = countStakes(holds) >= PENDING_STAKES_MAX;
  const before = isFull ? holds.map((hold) => withoutEnded(state, hold, holds)) : holds;
  let room = PENDING_STAKES_MAX - countStakes(before);
  let taken = 0;
  const after = before.map((hold) => {
    const part = Math.min(needed - taken, moneyOf(state, hold, before) - waitingIn(hold, gains));
    if (part <= 0) return hold;
    taken += part;
    if (room-- <= 0) return hold;
    return { ...hold, amount: hold.amount - part, stakes: [...hold.stakes, { of, part, stake }] };
  });
  return { holds: after, taken };
}

function waitingIn({ of, from, at, isJoined }: Hold, gains: readonly Gain[]): number {
  return sumOfGains(
    gains.filter((gain) => from <= gain.at && gain.at <= at && (isJoined || isSame(gain.of, of))),
    true,
  );
}

/** Whether the inbox lists the cash-out among the bets between a goal and its report. */
function isLate(state: BookState, hold: Hold, at: number): boolean {
  return hold.fixtures.some((id) =>
    spansOfGoals(state, state.fixtures.get(id)!, at).some(
      ({ from, until }) => from <= hold.at && hold.from < until,
    ),
  );
}

/** Whether a request about one of its markets, such as a void, came in time and waits for a second admin. */
function isAskedAbout({ approvals }: BookState, { at: soldAt, games, fixtures }: Hold, at: number): boolean {
  // No request waits for more than a day.
  if (at >= soldAt + PENDING_MS + DAY_MS) return false;
  for (const [, { state: step, watched, askedAt, expiresAt }] of approvals.entries()) {
    const waits = (step === "open" || step === "approved") && at < expiresAt;
    if (!waits || watched === undefined || askedAt >= soldAt + PENDING_MS) continue;
    if (watched.fixtureIds.some((id) => fixtures.includes(id))) return true;
    if (watched.gameIds.some((id) => games?.includes(id))) return true;
  }
  return false;
}

/** A bet's own cash-outs count in their own holds as long as those last. */
function returnOf(state: BookState, { of, part, stake }: PendingStake, all: readonly Hold[]): number {
  const heldApart = sum(all.map((hold) => (isSame(hold.of, of) ? hold.price : 0)));
  return mulDivCeil(Math.max(0, paidFor(state, of) - heldApart), part, stake);
}

/** It reads no file. A node archives a bet a month after its result at the earliest, and what it won is then free. */
function paidFor(state: BookState, staked: Staked): number {
  if ("multiple" in staked) return state.multiples.held(staked.multiple)?.payout ?? 0;
  if (state.games.isArchived(staked.game)) return 0;
  const { payout, cashOuts = [] } = betViewUnder(state, staked.bet, fateOf(state, staked.bet));
  return payout ?? sum(cashOuts.map(({ price }) => price));
}

/** Makes room: the returns of bets that have ended become a part of the amount, and follow no later correction. */
function withoutEnded(state: BookState, hold: Hold, all: readonly Hold[]): Hold {
  const stakes = hold.stakes.filter(({ of }) => isOpenBet(state, of));
  const ended = hold.stakes.filter((stake) => !stakes.includes(stake));
  return { ...hold, amount: hold.amount + sum(ended.map((stake) => returnOf(state, stake, all))), stakes };
}

function joined(older: Hold, newer: Hold): Hold {
  const games = older.games && newer.games && [...new Set([...older.games, ...newer.games])];
  return {
    ...newer,
    from: older.from,
    isJoined: true,
    price: older.price + newer.price,
    amount: older.amount + newer.amount,
    games: games !== null && games.length <= GAMES_MAX ? games : null,
    fixtures: [...new Set([...older.fixtures, ...newer.fixtures])].slice(-GAMES_MAX),
    stakes: [...older.stakes, ...newer.stakes],
  };
}

function countStakes(holds: readonly Hold[]): number {
  return sum(holds.map(({ stakes }) => stakes.length));
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, amount) => total + amount, 0);
}
