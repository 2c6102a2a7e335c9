// Which of a member's changes count. That follows from the present starts, so a corrected start needs no undoing.

import type { BookState } from "../../all-features/book-state.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { jokerHolder, lateFrom } from "../fixtures/pick-times.ts";
import type { Coupon } from "./picks-tables.ts";

/** The code of the last pick before the match began. */
export function countedPick(fixture: FixtureRecord, changes: readonly number[]): number {
  const late = lateFrom(fixture);
  let place = changes.length - 2;
  while (place >= 0 && (changes[place] as number) >= late) place -= 2;
  return place < 0 ? 0 : (changes[place + 1] as number);
}

/** The coupon that has the joker, or 0. */
export function countedJoker(state: BookState, changes: readonly number[]): number {
  return jokerHolder(changes, (coupon) => fixtureOfCoupon(state, coupon));
}

/** The coupon of this one's round that has the member's joker, or 0. */
export function jokerOf(state: BookState, coupon: Coupon, account: number): number {
  return countedJoker(state, state.jokers.changesOf(state.coupons.firstOfRound(coupon), account));
}

export function fixtureOfCoupon({ coupons, fixtures }: BookState, id: number): FixtureRecord {
  return fixtures.get((coupons.get(id) as Coupon).fixtureId) as FixtureRecord;
}

/** Counts the members who made a change between a fixture's stored start and this one. */
export function membersBetweenStarts(state: BookState, moved: FixtureRecord): number {
  const coupon = state.coupons.find(moved.id);
  if (coupon === undefined) return 0;
  // The old start of a postponed match counts again once it has a result.
  const oncePlayed = (fixture: FixtureRecord): number => lateFrom({ ...fixture, facts: null });
  const [was, is] = [oncePlayed(fixtureOfCoupon(state, coupon.id)), oncePlayed(moved)];
  return accountsThatChanged(state, coupon, (at) => at < was !== at < is).length;
}

/** Oldest account first. Any move of the round's joker counts, because otherwise the answer would tell where it is. */
export function accountsThatChanged(
  { coupons, picks, jokers }: BookState,
  coupon: Coupon,
  isInSpan: (at: number) => boolean,
): number[] {
  const rows = [...picks.on(coupon.id), ...jokers.on(coupons.firstOfRound(coupon))].filter(({ changes }) =>
    changes.some((at, place) => place % 2 === 0 && isInSpan(at)),
  );
  return [...new Set(rows.map(({ account }) => account))].sort((one, other) => one - other);
}
