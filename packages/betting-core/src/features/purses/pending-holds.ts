// How long the price of a cash-out is pending, and how much of a balance has come from it. Both follow from the book when
// somebody asks, so neither a result nor the end of a hold has any work to do.

import { mulDiv, mulDivCeil } from "../../kernel/base/numbers/mul-div.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { matchesDeciding, spansOfIncidents, spansOfReversals } from "../fixtures/deciding-matches.ts";
import { betViewUnder, fateOf } from "../../kernel/bets/bet-view.ts";
import { isOpenBet, lacksResult } from "./is-open.ts";
import { DAY_MS } from "../limits/limit-windows.ts";
import { type Gain, type Hold, type Pending, type PendingStake, sumOfGains } from "./pending-table.ts";
import { isSame, type SaleChange, type Staked } from "./purses-table.ts";

export const PENDING_MS = DAY_MS;
/** A request can lengthen a hold, but waits for a day at most. Only a gain that needs approval holds longer. */
const HOLD_MS_MAX = PENDING_MS + DAY_MS;
/** An account has at most so many holds. Then the two that are closest in time become one. */
export const PENDING_HOLDS_MAX = 32;
/** The holds of an account follow at most so many open bets. */
export const PENDING_STAKES_MAX = 64;
const GAMES_MAX = 64;

/** Returns the holds that last at that time. */
export function holdsAt(state: BookState, { holds, gains }: Pending, at: number): Hold[] {
  let lasting = withWaiting(
    holds,
    sumOfGains(
      gains.filter(({ wins }) => wins === 0),
      true,
    ),
  );
  // Money only moves on to newer holds, so the newest hands its stakes back first.
  for (let place = lasting.length - 1; place >= 0; place--) {
    const hold = lasting[place]!;
    if (!awaitsResult(state, hold, at) && !isInInbox(state, hold, at))
      lasting = handedBack(hold, lasting.toSpliced(place, 1));
  }
  return lasting;
}

/** Whether a hold that may last at that time or later follows a single on this game. */
export function mayHoldMoneyOf({ pending }: BookState, game: number, at: number): boolean {
  for (const account of pending.followers.get(game) ?? []) {
    const { holds } = pending.get(account)!;
    if (pending.waiting.has(account) || holds.some((hold) => at < hold.at + HOLD_MS_MAX)) return true;
  }
  return false;
}

function awaitsResult(state: BookState, hold: Hold, at: number): boolean {
  return at < hold.at + PENDING_MS && (hold.games?.some((game) => lacksResult(state, game)) ?? true);
}

export function isInInbox(state: BookState, hold: Hold, at: number): boolean {
  return hold.waiting > 0 || isLate(state, hold, at) || isAskedAbout(state, hold, at);
}

/** How much of the balance has come from a hold: what was not staked, and what its stakes have returned. */
export function moneyOf(state: BookState, hold: Hold, all: readonly Hold[]): number {
  if (hold.hasOverflowed) return Number.POSITIVE_INFINITY;
  return Math.max(0, hold.amount + hold.result + resultOf(state, hold.stakes, all));
}

export function moneyOfAll(state: BookState, holds: readonly Hold[]): number {
  return sum(holds.map((hold) => moneyOf(state, hold, holds)));
}

/** How much of the wins that wait is in no hold. What pending money has won is in one. */
export function winsOutside(holds: readonly Hold[], gains: readonly Gain[]): number {
  const followed = holds.flatMap(({ stakes }) => stakes);
  const heldOf = ({ of, amount }: Gain): number =>
    sum(followed.map((each) => (isSame(each.of, of) ? mulDiv(amount, each.part, each.stake) : 0)));
  const waiting = gains.filter(({ waits, wins }) => waits && wins > 0);
  return sum(waiting.map((gain) => Math.max(0, gain.amount - heldOf(gain))));
}

export function withCashOut(
  state: BookState,
  holds: readonly Hold[],
  { position, games: all }: SaleChange,
  { price, amount, waiting }: Pick<Hold, "price" | "amount" | "waiting">,
): Hold[] {
  const { at } = state;
  const games = all.filter((game) => lacksResult(state, game));
  const fixtures = [...new Set(games.flatMap((id) => matchesDeciding(state, state.games.get(id)!)))];
  const sold = [{ of: position, price }];
  const hold = { sold, from: at, at, price, amount, waiting, result: 0, games, fixtures, stakes: [] };
  const added = [...holds, hold];
  if (added.length <= PENDING_HOLDS_MAX) return added;
  const gaps = holds.map(({ from }, place) => added[place + 1]!.at - from);
  const place = gaps.indexOf(Math.min(...gaps));
  return added.toSpliced(place, 2, joined(added[place]!, added[place + 1]!, added));
}

/** A cash-out that is undone, or priced lower, has paid less. A joined hold may have it without its name. */
export function withoutPrice(holds: readonly Hold[], bet: Staked, lost: number): Hold[] {
  let left = lost;
  const lower = (hold: Hold, most: number): Hold => {
    const taken = Math.min(left, most);
    left -= taken;
    const price = hold.price - taken;
    return { ...hold, price, amount: hold.amount - taken, waiting: Math.min(hold.waiting, price) };
  };
  const lowerNamed = (hold: Hold): Hold => {
    const named = priceIn(hold, bet);
    const price = Math.max(0, named - left);
    const others = hold.sold.filter(({ of }) => !isSame(of, bet));
    return { ...lower(hold, named), sold: price > 0 ? [...others, { of: bet, price }] : others };
  };
  return holds
    .map(lowerNamed)
    .map((hold) => lower(hold, hold.price - sum(hold.sold.map(({ price }) => price))))
    .filter(({ price }) => price > 0);
}

/**
 * Takes a stake from the holds, oldest first.
 *
 * @param needed the part of the stake that the gift does not cover
 * @returns the holds, and how much of the stake was pending money
 */
export function withStake(
  state: BookState,
  holds: readonly Hold[],
  { of, stake }: Omit<PendingStake, "part">,
  needed: number,
): { readonly holds: Hold[]; readonly taken: number } {
  const isFull = countStakes(holds) >= PENDING_STAKES_MAX;
  const before = isFull ? holds.map((hold) => withoutEnded(state, hold, holds)) : holds;
  let room = PENDING_STAKES_MAX - countStakes(before);
  let taken = 0;
  const after = before.map((hold): Hold => {
    const part = Math.min(needed - taken, moneyOf(state, hold, before) - hold.waiting);
    if (part <= 0) return hold;
    taken += part;
    if (room-- <= 0) return { ...hold, hasOverflowed: true };
    return { ...hold, stakes: [...hold.stakes, { of, part, stake }] };
  });
  return { holds: after, taken };
}

/** An approval covers the oldest gains, so those that still wait belong to the newest holds. */
function withWaiting(holds: readonly Hold[], total: number): Hold[] {
  let approved = sum(holds.map(({ waiting }) => waiting)) - total;
  return holds.map((hold) => {
    const freed = Math.min(approved, hold.waiting);
    if (freed <= 0) return hold;
    approved -= freed;
    return { ...hold, waiting: hold.waiting - freed };
  });
}

/**
 * The price of a hold that has ended counts again in the holds whose money had paid for its bet. So each of these takes
 * over its share of what that price was staked on.
 */
function handedBack(ended: Hold, holds: readonly Hold[]): Hold[] {
  let room = PENDING_STAKES_MAX - countStakes(holds);
  return holds.map((hold) => {
    const paid = sum(hold.stakes.map(({ of, part, stake }) => mulDivCeil(priceIn(ended, of), part, stake)));
    if (paid === 0) return hold;
    const shareOf = (amount: number): number => mulDiv(amount, paid, Math.max(paid, ended.amount));
    const shares = ended.stakes
      .map(({ of, part, stake }) => ({ of, part: shareOf(part), stake }))
      .filter(({ part }) => part > 0);
    const stakes = shares.slice(0, room);
    const hasOverflowed = ended.hasOverflowed ?? shares.length > room;
    room -= stakes.length;
    const result = hold.result + Math.sign(ended.result) * shareOf(Math.abs(ended.result));
    return { ...hold, result, stakes: [...hold.stakes, ...stakes], ...(hasOverflowed && { hasOverflowed }) };
  });
}

/** Whether the inbox lists the cash-out among the bets between a goal and its report, or at a false score. */
function isLate(state: BookState, hold: Hold, at: number): boolean {
  return hold.fixtures.some((id) =>
    [spansOfIncidents, spansOfReversals]
      .flatMap((spansOf) => spansOf(state, state.fixtures.get(id)!, at))
      .some(({ from, until }) => from <= hold.at && hold.from < until),
  );
}

/** Whether a request about one of its markets, such as a void, came in time and waits for a second admin. */
function isAskedAbout({ approvals }: BookState, { at: soldAt, games, fixtures }: Hold, at: number): boolean {
  if (at >= soldAt + HOLD_MS_MAX) return false;
  for (const [, { state: step, watched, askedAt, expiresAt }] of approvals.entries()) {
    const waits = (step === "open" || step === "approved") && at < expiresAt;
    if (!waits || watched === undefined || askedAt >= soldAt + PENDING_MS) continue;
    if (watched.fixtureIds.some((id) => fixtures.includes(id))) return true;
    if (watched.gameIds.some((id) => games?.includes(id))) return true;
  }
  return false;
}

/** What the stakes have returned, less themselves. A bet's cash-outs count in their own holds as long as those last. */
function resultOf(state: BookState, stakes: readonly PendingStake[], all: readonly Hold[]): number {
  const returnOf = ({ of, part, stake }: PendingStake): number =>
    mulDivCeil(Math.max(0, paidFor(state, of) - heldFor(of, all)), part, stake);
  return sum(stakes.map((stake) => returnOf(stake) - stake.part));
}

function heldFor(bet: Staked, all: readonly Hold[]): number {
  return sum(all.map((hold) => priceIn(hold, bet)));
}

function priceIn({ sold }: Hold, bet: Staked): number {
  return sold.reduce((total, { of, price }) => total + (isSame(of, bet) ? price : 0), 0);
}

/** It reads no file. A game that a hold follows stays in memory for a month after its result, and what it paid is then free. */
function paidFor(state: BookState, staked: Staked): number {
  if ("multiple" in staked) return state.multiples.held(staked.multiple)?.payout ?? 0;
  if (state.games.isArchived(staked.game)) return 0;
  const { payout, cashOuts = [] } = betViewUnder(state, staked.bet, fateOf(state, staked.bet));
  return payout ?? sum(cashOuts.map(({ price }) => price));
}

/** Makes room: bets that have ended, and have no hold of their own, count in `result` and follow no later correction. */
function withoutEnded(state: BookState, hold: Hold, all: readonly Hold[]): Hold {
  const stakes = hold.stakes.filter(({ of }) => isOpenBet(state, of) || heldFor(of, all) > 0);
  const ended = hold.stakes.filter((stake) => !stakes.includes(stake));
  return { ...hold, result: hold.result + resultOf(state, ended, all), stakes };
}

function joined(older: Hold, newer: Hold, all: readonly Hold[]): Hold {
  const games = older.games && newer.games && [...new Set([...older.games, ...newer.games])];
  const followed = all.flatMap(({ stakes }) => stakes);
  return {
    sold: [...older.sold, ...newer.sold].filter((sale) => followed.some(({ of }) => isSame(of, sale.of))),
    from: older.from,
    at: newer.at,
    price: older.price + newer.price,
    amount: older.amount + newer.amount,
    waiting: older.waiting + newer.waiting,
    result: older.result + newer.result,
    games: games !== null && games.length <= GAMES_MAX ? games : null,
    fixtures: [...new Set([...older.fixtures, ...newer.fixtures])].slice(-GAMES_MAX),
    stakes: [...older.stakes, ...newer.stakes],
    ...((older.hasOverflowed ?? newer.hasOverflowed) && { hasOverflowed: true }),
  };
}

function countStakes(holds: readonly Hold[]): number {
  return sum(holds.map(({ stakes }) => stakes.length));
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, amount) => total + amount, 0);
}
