// Which game a season plays. The rule `points` chooses it, but never changes a game in which somebody has played.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { SeasonRecord } from "../results/seasons-table.ts";
import { amended, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { isUnplayed, jokerHolder } from "../fixtures/pick-times.ts";

type Coupon = ReturnType<BookState["coupons"]["ofSeason"]>[number];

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

/** Whether a new season would take over the picks on matches that have not begun. */
export function keepsPicks({ version, seasons, rules }: BookState): boolean {
  const pick = seasons.get(seasons.count)?.points?.pick;
  return version >= SINCE.keptPicks && pick !== undefined && pick === rules?.points?.pick;
}

/** A match that has not begun belongs to the next season, whose game may be another. @returns the dropped coupons */
export function dropUnplayed({ seasons, coupons, fixtures, at }: BookState): Coupon[] {
  const unplayed = coupons
    .ofSeason(seasons.count)
    .filter(({ fixtureId }) => isUnplayed(fixtures.get(fixtureId) as FixtureRecord, at));
  for (const coupon of unplayed) coupons.put(coupon.id, { ...coupon, isDropped: true });
  return unplayed;
}

/** Gives the present season a copy of each of these coupons that somebody has played, with its picks and jokers. */
export function carryPicks(state: BookState, dropped: readonly Coupon[]): void {
  const { seasons, coupons, fixtures, picks, jokers, at } = state;
  const fixtureOf = (coupon: number) =>
    fixtures.get((coupons.get(coupon) as Coupon).fixtureId) as FixtureRecord;
  for (const old of dropped) {
    if (isOver(fixtureOf(old.id))) continue;
    const rows = picks.on(old.id);
    const holders = jokers
      .on(coupons.firstOfRound(old))
      .filter(({ changes }) => jokerHolder(changes, fixtureOf) === old.id);
    if (rows.length + holders.length === 0) continue;
    const coupon = { ...old, id: coupons.count + 1, season: seasons.count };
    coupons.put(coupon.id, coupon);
    for (const row of rows) picks.put(picks.count + 1, { ...row, coupon: coupon.id });
    for (const row of holders) jokers.add({ ...row, coupon: coupons.firstOfRound(coupon) }, at, coupon.id);
  }
}
