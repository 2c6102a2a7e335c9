// The rule `archiveEarly`: in a large book, rows leave memory after two days instead of thirty. This file has all that
// keeps the other rules true meanwhile.

import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import type { Extent } from "../../kernel/archive/segment-layout.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { dayOf } from "../results/count-result.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { countsForLimits, stakeBehind, useOfRow } from "../limits/limit-rows.ts";
import { DAY_MS, WINDOW_MS } from "../limits/limit-windows.ts";
import { reviewsWins } from "../purses/older-gain-rules/review-wins.ts";
import { countsAllCashOuts } from "../purses/older-gain-rules/unapproved-gains.ts";
import { mayHoldMoneyOf } from "../purses/pending-holds.ts";

/** Daily limits, keys that last a day and the inbox all look back less far than this. */
const EARLY_MS = 2 * DAY_MS;
/** A book is large if the stakes of its last month fill this many segments: 262 144 singles, or about 75 MB. */
const LARGE_SEGMENTS = 16;

/** The age at which rows leave, unless the policy names one. @param rows the ledger rows of a full segment */
export function defaultAgeOf({ archive, at, bets, rules }: BookState, rows: number): number {
  if (rules?.archiveEarly !== true) return WINDOW_MS.month;
  const monthAgo = dayOf(at) * DAY_MS - WINDOW_MS.month;
  const older = countWhile(archive.segments.length, (place) => archive.segment(place + 1).at <= monthAgo);
  return bets.count - archive.segment(older).bets >= LARGE_SEGMENTS * rows ? EARLY_MS : WINDOW_MS.month;
}

function mayArchiveEarly({ daySums, rules }: BookState): boolean {
  return rules?.archiveEarly === true || daySums.start !== undefined;
}

/**
 * The time by which a plan tells what is final. Multiples and payments become final all day long, and a plan that followed
 * them would change before a majority had written its file.
 */
export function planTimeOf(state: BookState): number {
  return mayArchiveEarly(state) ? dayOf(state.at) * DAY_MS : state.at;
}

/**
 * Whether a decided game must not leave yet, because `apply` may still read its bets or prices.
 *
 * @param segmentAt ledger rows from this time on may stay in memory
 */
export function isStillRead(state: BookState, game: GameRecord, segmentAt: number): boolean {
  const { closedAt, settledAt, rulings, lastBet } = game;
  const [{ id }, at] = [game.text, planTimeOf(state)];
  if (state.decisionHooks.corrects(state, id)) return true;
  if (!mayArchiveEarly(state) || Math.max(closedAt, settledAt) < at - WINDOW_MS.month) return false;
  // Limits read the bets behind a refund's row. Only the rulings have the time of a void, and an old book kept none.
  if (lastBet !== 0 && (rulings.at(-1)?.at ?? segmentAt) >= segmentAt) return true;
  // These rules ask who has priced each leg of a multiple, and how.
  const readsLegs = reviewsWins(state) || countsAllCashOuts(state);
  return mayHoldMoneyOf(state, id, at) || (readsLegs && state.multiplesIndex.byGame.has(id));
}

/** Whether this is the first segment that leaves early. */
export function beginsDaySums(state: BookState, segment: Extent): boolean {
  return (
    state.daySums.start === undefined && mayArchiveEarly(state) && segment.at > state.at - WINDOW_MS.month
  );
}

/** Adds a segment's ledger rows to the sums by day, as far as a limit can still count them. Call it before any row leaves. */
export function sumForLimits(state: BookState, segment: Extent): void {
  const { archive, daySums, ledger, limitUsage } = state;
  const { floor } = archive;
  const monthAgo = state.at - WINDOW_MS.month;
  daySums.dropBefore(dayOf(monthAgo));
  if (beginsDaySums(state, segment)) daySums.start = { ledger: floor.ledger, at: floor.at };
  if (daySums.start === undefined) return;
  for (let row = floor.ledger + 1; row <= segment.ledger; row++) {
    const account = ledger.account.get(row);
    if (account === 0 || !countsForLimits(ledger.cause.get(row))) continue;
    const day = dayOf(ledger.at.get(row));
    if (day < dayOf(monthAgo)) continue;
    limitUsage.forget(account);
    daySums.add(day, account, useOfRow(state, row, ledger.amountOf(row)));
    const stake = stakeBehind(state, row);
    if (stake !== undefined) daySums.setReturned(dayOf(stake.at), account, stake.row, stake.returned);
  }
}
