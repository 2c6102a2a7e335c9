// Which game a season plays. The rule `points` chooses it, but never changes a game in which somebody has played.

import type { BookState } from "../../state/book-state.ts";
import { amended, type FixtureRecord } from "../../state/tables/fixtures-table.ts";
import { isUnplayed } from "../../state/tables/pick-times.ts";

export function chooseGame(state: BookState): void {
  const { rules, seasons, coupons, picks, jokers, bets, multiples } = state;
  const season = seasons.get(seasons.count);
  if (season === undefined || (season.points ?? rules?.points) === undefined) return;
  const hasBegun =
    season.points === undefined
      ? bets.count > season.after.bet || multiples.count > season.after.multiple
      : coupons.ofSeason(seasons.count).some(({ id }) => picks.has(id) || jokers.has(id));
  if (!hasBegun) seasons.put(seasons.count, amended(season, { points: rules?.points }));
}

/** A match that has not begun belongs to the next season, whose game may be another. */
export function dropUnplayed({ seasons, coupons, fixtures, at }: BookState): void {
  for (const coupon of coupons.ofSeason(seasons.count)) {
    if (isUnplayed(fixtures.get(coupon.fixtureId) as FixtureRecord, at))
      coupons.put(coupon.id, { ...coupon, isDropped: true });
  }
}
