// Answers the queries of `points.ts`. `shownOf` alone gives a pick to somebody else.

import type { UserId } from "../../base/units.ts";
import type { BookState } from "../../state/book-state.ts";
import { hasReallyBegun, pickPhaseOf } from "../../state/tables/pick-times.ts";
import { NO_ROUND } from "../../state/tables/picks-tables.ts";
import { openContest } from "./choose.ts";
import { type Contest, contestOf, winnersLeft } from "./contest.ts";
import { canOpen } from "./open-round.ts";
import { pickOf } from "./pick-code.ts";
import { pickOffer } from "./pick-offer.ts";
import { resultAsItStands } from "./pick-result.ts";
import { pointsTable } from "./points-table.ts";
import type { PickCell, PickView, Points } from "./points.ts";
import { JOKER_FACTOR, TENTHS, tenthsOf, tenthsOfWinner } from "./score-pick.ts";
import { jokerRefusal } from "./set-joker.ts";
import { accountsThatChanged, countedPick, jokerOf } from "./what-counts.ts";

const EMPTY: PickCell = { pick: null, joker: false, points: null };
const NOT_OPENED = { ...EMPTY, asks: null, options: [], asksThrough: false, result: null, isLate: false };

export function pointsOf(state: BookState): Points {
  const { accounts, coupons, fixtures, seasons } = state;
  const now = (at: number): number => Math.max(at, state.at);
  return {
    gameOf: (season = seasons.count) => seasons.get(season)?.points,
    openedIn: (fixtureId) => coupons.find(fixtureId),
    unopened: (at) =>
      [...fixtures.entries()].flatMap(([id, fixture]) => (canOpen(state, fixture, now(at)) ? id : [])),
    offerOf(fixtureId) {
      const fixture = fixtures.get(fixtureId);
      return fixture && pickOffer(state, fixture);
    },
    questions: (season) =>
      coupons.ofSeason(season).flatMap(({ round, fixtureId }) => (round === NO_ROUND ? fixtureId : [])),
    viewOf(userId, season, fixtureId, at) {
      const [fixture, contest] = [fixtures.get(fixtureId), contestOf(state, fixtureId, season)];
      if (fixture === undefined) return undefined;
      const phase = pickPhaseOf(fixture, now(at));
      if (contest !== undefined) return { state: phase, ...ownView(state, contest, userId) };
      return { state: phase === "open" ? "waiting" : phase, ...NOT_OPENED };
    },
    shownOf(userId, season, fixtureId, at) {
      const contest = contestOf(state, fixtureId, season);
      if (contest === undefined) return null;
      const cell = cellOf(state, contest, userId);
      return cell.pick && (hasReallyBegun(contest.fixture, now(at)) ? cell : EMPTY);
    },
    reopeningOf(season, fixtureId) {
      const coupon = contestOf(state, fixtureId, season)?.coupon;
      if (coupon?.reopened === undefined) return undefined;
      const { reopened } = coupon;
      const changed = accountsThatChanged(state, coupon, (at) => at >= reopened.at);
      return { ...reopened, changedBy: changed.map((account) => accounts.nameOf(account)) };
    },
    lacksPick(userId, fixtureId, at) {
      const contest = openContest(state, fixtureId, now(at));
      if ("code" in contest) return false;
      const { pick } = cellOf(state, contest, userId);
      return pick?.[contest.asks] === undefined || (contest.asksThrough && pick.through === undefined);
    },
    takesJoker(userId, fixtureId, at) {
      const contest = openContest(state, fixtureId, now(at));
      return (
        !("code" in contest) && jokerRefusal(state, contest, accounts.find(userId), now(at)) === undefined
      );
    },
    table: (season, query = {}) => pointsTable(state, season, query),
  };
}

function ownView(state: BookState, contest: Contest, userId: UserId): Omit<PickView, "state"> {
  const { asks, asksThrough, coupon, fixture } = contest;
  const changes = state.picks.changesOf(coupon.id, state.accounts.find(userId));
  const winners = asks === "winner" ? winnersLeft(contest) : [];
  return {
    ...cellOf(state, contest, userId),
    asks,
    options: winners.map((winner) => ({ winner, points: tenthsOfWinner(contest, winner) / TENTHS })),
    asksThrough,
    result: resultAsItStands(state, contest) ?? null,
    isLate: countedPick(fixture, changes) !== (changes.at(-1) ?? 0),
  };
}

function cellOf(state: BookState, contest: Contest, userId: UserId): PickCell {
  const { coupon, fixture } = contest;
  const account = state.accounts.find(userId);
  const code = countedPick(fixture, state.picks.changesOf(coupon.id, account));
  const joker = jokerOf(state, coupon, account) === coupon.id;
  if (code === 0) return { ...EMPTY, joker };
  const [pick, result] = [pickOf(contest, code), resultAsItStands(state, contest)];
  if (result === undefined) return { pick, joker, points: null };
  return { pick, joker, points: (tenthsOf(contest, pick, result) * (joker ? JOKER_FACTOR : 1)) / TENTHS };
}
