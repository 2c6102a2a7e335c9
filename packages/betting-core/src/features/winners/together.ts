// Finds the people who take the same price as a customer, at the same time, again and again.

import type { BookState } from "../../all-features/book-state.ts";
import type { Steps } from "../positions/steps.ts";
import { matchOf } from "../risk/risk-index.ts";
import { PickList } from "./pick-list.ts";
import { betsBetween } from "./recent-bets.ts";
import { personOf, PICKS_MAX, stepCounter } from "./survey.ts";
import type { WinnerView } from "./views.ts";

const SAME_TIME_MS = 60_000;
/** Strangers meet on a popular price. So it must happen in three matches, and in a third of the customer's. */
const MATCHES_MIN = 3;
/** In a rush on one outcome, only this many picks before and after the customer's are compared. */
const NEIGHBOURS_MAX = 32;
const SHOWN_MAX = 10;
/** Finding the ends of a span takes as long as reading this many rows. */
const ROWS_PER_SPAN = 64;

/** @param rows picks of one person */
export function* togetherWith(
  state: BookState,
  picks: PickList,
  rows: readonly number[],
): Steps<WinnerView["together"]> {
  const own = new Set<number>();
  const met = new Map<number, Set<number>>();
  const isStepFull = stepCounter(state);
  for (const row of rows) {
    const match = matchOf(state.games.get(picks.get(row).game)!);
    own.add(match);
    for (const other of othersAtPrice(picks, row)) met.set(other, (met.get(other) ?? new Set()).add(match));
    if (isStepFull(2 * NEIGHBOURS_MAX)) yield;
  }
  return [...met]
    .filter(([, { size }]) => size >= MATCHES_MIN && 3 * size >= own.size)
    .sort(([one, ofOne], [other, ofOther]) => ofOther.size - ofOne.size || one - other)
    .slice(0, SHOWN_MAX)
    .map(([person, { size }]) => ({ userId: state.accounts.nameOf(person), matches: size }));
}

/** Lists all picks that can meet these: those on the same games and at about the same time, from `from` on. */
export function* picksAround(
  state: BookState,
  own: PickList,
  rows: readonly number[],
  from: number,
): Steps<PickList> {
  const spans: { from: number; readonly until: number; readonly games: Set<number> }[] = [];
  for (const { at, game } of rows.map((row) => own.get(row))) {
    if (at + SAME_TIME_MS < (spans.at(-1)?.from ?? Infinity))
      spans.push({ from: at, until: at + SAME_TIME_MS, games: new Set() });
    const span = spans.at(-1)!;
    span.from = Math.max(from, at - SAME_TIME_MS);
    span.games.add(game);
  }
  const picks = new PickList();
  const isStepFull = stepCounter(state);
  for (const span of spans) {
    for (const bet of betsBetween(state, span.from, span.until, span.games)) {
      if (picks.count >= PICKS_MAX) return picks;
      picks.add(personOf(state, bet.account), bet);
      if (isStepFull(bet.picks.length)) yield;
    }
    if (isStepFull(ROWS_PER_SPAN)) yield;
  }
  return picks;
}

function* othersAtPrice(picks: PickList, row: number): Generator<number, void> {
  const { person, odds, at } = picks.get(row);
  for (const chain of [picks.older, picks.newer]) {
    for (
      let next = chain.get(row), seen = 0;
      next !== 0 && seen < NEIGHBOURS_MAX;
      next = chain.get(next), seen++
    ) {
      const other = picks.get(next);
      if (Math.abs(other.at - at) > SAME_TIME_MS) break;
      if (other.odds === odds && other.person !== person) yield other.person;
    }
  }
}
