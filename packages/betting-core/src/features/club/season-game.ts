// Which game a season plays. The rule `points` chooses it, but never changes a game in which somebody has played.

import type { BookState } from "../../all-features/book-state.ts";
import type { SeasonRecord } from "../results/seasons-table.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import { isUnplayed } from "../fixtures/pick-times.ts";

export function chooseGame(state: BookState): void {
  const { rules, seasons, coupons, picks, jokers, adjustments } = state;
  const season = seasons.get(seasons.count);
  if (season === undefined || (season.points ?? rules?.points) === undefined) return;
  const hasBegun =
    season.points === undefined
      ? hasBets(state, season)
      : adjustments.ofSeason(seasons.count).length > 0 ||
        coupons.ofSeason(seasons.count).some(({ id }) => picks.has(id) || jokers.has(id));
  if (!hasBegun) seasons.put(seasons.count, amended(season, { points: rules?.points }));
}

/** Whether the present season is for points alone, so that a page shows no money. The book still takes bets. */
export function isPointsOnly(state: BookState): boolean {
  const { rules, seasons } = state;
  const season = seasons.get(seasons.count);
  if (season?.points === undefined || rules?.table !== true || rules.payments !== "none") return false;
  return !(rules.sideBets ?? hasBets(state, season));
}

function hasBets({ bets, multiples }: BookState, { after }: SeasonRecord): boolean {
  return bets.count > after.bet || multiples.count > after.multiple;
}

/** A match that has not begun belongs to the next season, whose game may be another. */
export function dropUnplayed({ seasons, coupons, fixtures, at }: BookState): void {
  for (const coupon of coupons.ofSeason(seasons.count)) {
    if (isUnplayed(fixtures.get(coupon.fixtureId) as FixtureRecord, at))
      coupons.put(coupon.id, { ...coupon, isDropped: true });
  }
}
