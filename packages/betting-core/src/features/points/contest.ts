// A fixture that was opened for picks, with all that says what it asks.

import type { BookState } from "../../all-features/book-state.ts";
import { decidesWhoGoesThrough } from "../competitions/knock-out.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { Coupon, PickOffer } from "./picks-tables.ts";
import type { PointsGame } from "./rules.ts";

export interface Contest {
  readonly coupon: Coupon;
  readonly fixture: FixtureRecord;
  readonly game: PointsGame;
  readonly asks: "winner" | "score";
  readonly asksThrough: boolean;
}

export function contestOf(
  { coupons, fixtures, seasons }: BookState,
  fixtureId: number,
  season = seasons.count,
): Contest | undefined {
  const [coupon, game] = [coupons.find(fixtureId), seasons.get(season)?.points];
  if (coupon?.season !== season || game === undefined) return undefined;
  return contestOn(coupon, fixtures.get(fixtureId) as FixtureRecord, game);
}

export function contestOn(coupon: Coupon, fixture: FixtureRecord, game: PointsGame): Contest {
  // In a single match without a draw, the winner goes through.
  const mayDiffer = coupon.market === "1x2" || fixture.tie?.leg !== undefined;
  return {
    coupon,
    fixture,
    game,
    asks: game.pick === "score" && coupon.market !== "outright" ? "score" : "winner",
    asksThrough: game.through > 0 && mayDiffer && decidesWhoGoesThrough(fixture),
  };
}

/** What a pick can name as `winner`, in the order of the market's outcomes. */
export function winnersOffered({ market }: PickOffer, { participants }: FixtureRecord): number[] {
  return market === "1x2" ? [1, 0, 2] : participants.map((_, place) => place + 1);
}

/** The same without the non-runners. */
export function winnersLeft({ coupon, fixture }: Contest): number[] {
  const gone = new Set(fixture.withdrawn?.map(({ participant }) => participant));
  return winnersOffered(coupon, fixture).filter((winner) => !gone.has(winner));
}
