// Answers the queries of `points.ts`. `shownOf` alone gives a pick to somebody else.

import { present } from "../../kernel/base/present.ts";
import type { UserId } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { hasReallyBegun, isUnplayed, pickPhaseOf } from "../fixtures/pick-times.ts";
import { NO_ROUND } from "./picks-tables.ts";
import { openContest } from "./choose.ts";
import { type Contest, contestOf, contestOn, winnersLeft } from "./contest.ts";
import { canOpen } from "./open-round.ts";
import { pickOf } from "./pick-code.ts";
import { pickOffer } from "./pick-offer.ts";
import { resultAsItStands } from "./pick-result.ts";
import { pointsTable } from "./points-table.ts";
import type { PickCell, PickView, Points } from "./points.ts";
import { RoundSums } from "./round-sums.ts";
import { JOKER_FACTOR, TENTHS, tenthsOf, tenthsOfWinner } from "./score-pick.ts";
import { jokerRefusal } from "./set-joker.ts";
import { accountsThatChanged, countedPick, jokerOf } from "./what-counts.ts";

const EMPTY: PickCell = { pick: null, joker: false, points: null };
const NOT_OPENED = { ...EMPTY, asks: null, options: [], asksThrough: false, result: null, isLate: false };
/** No pick or joker is stored under these numbers. */
const NO_COUPON = { id: -1, round: -1, isAhead: true } as const;

export function pointsOf(state: BookState): Points {
  const { accounts, coupons, fixtures, seasons } = state;
  const roundSums = new RoundSums(state);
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
      const fixture = fixtures.get(fixtureId);
      if (fixture === undefined) return undefined;
      const contest = contestOf(state, fixtureId, season) ?? contestAhead(state, fixtureId, season, now(at));
      const phase = pickPhaseOf(fixture, now(at));
      const waits = phase === "open" && (contest === undefined || contest.coupon.isAhead === true);
      return {
        state: waits ? "waiting" : phase,
        ...(contest ? ownView(state, contest, userId) : NOT_OPENED),
      };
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
      if ("code" in contest || contest.coupon.isAhead === true) return false;
      const { pick } = cellOf(state, contest, userId);
      return pick?.[contest.asks] === undefined || (contest.asksThrough && pick.through === undefined);
    },
    takesJoker(userId, fixtureId, at) {
      const contest =
        contestAhead(state, fixtureId, seasons.count, now(at)) ?? openContest(state, fixtureId, now(at));
      return (
        !("code" in contest) && jokerRefusal(state, contest, accounts.find(userId), now(at)) === undefined
      );
    },
    picksAtSeasonEnd(fixtureId, at) {
      const contest = contestOf(state, fixtureId);
      if (contest === undefined) return { unplayed: 0, undecided: 0 };
      const { coupon, fixture } = contest;
      if (fixture.facts?.state === "abandoned" || fixture.facts?.state === "final")
        return { unplayed: 0, undecided: 0 };
      const count = state.picks
        .on(coupon.id)
        .filter(({ changes }) => countedPick(fixture, changes) !== 0).length;
      return isUnplayed(fixture, now(at))
        ? { unplayed: count, undecided: 0 }
        : { unplayed: 0, undecided: count };
    },
    adjustments: (season) =>
      state.adjustments
        .ofSeason(season)
        .map(({ account, tenths, round, reason, actor, at }) =>
          Object.assign(
            { userId: accounts.nameOf(account), points: tenths / TENTHS, reason, actor, at },
            present("round", round),
          ),
        )
        .toReversed(),
    table: (season, query = {}) => pointsTable(state, roundSums, season, query),
  };
}

/** What a match without a coupon would ask if somebody picked ahead now. */
function contestAhead(state: BookState, fixtureId: number, season: number, at: number): Contest | undefined {
  const { fixtures, seasons, version } = state;
  const [fixture, game] = [fixtures.get(fixtureId), seasons.get(season)?.points];
  if (version < SINCE.picksAhead || season !== seasons.count || !fixture || !game) return undefined;
  if (contestOf(state, fixtureId) !== undefined || !canOpen(state, fixture, at)) return undefined;
  return contestOn({ ...NO_COUPON, season, ...pickOffer(state, fixture) }, fixture, game);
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
  const isJokerFreed = fixture.facts?.state === "abandoned" && isUnplayed(fixture, state.at);
  const joker = !isJokerFreed && jokerOf(state, coupon, account) === coupon.id;
  if (code === 0) return { ...EMPTY, joker };
  const [pick, result] = [pickOf(contest, code), resultAsItStands(state, contest)];
  if (result === undefined) return { pick, joker, points: null };
  return { pick, joker, points: (tenthsOf(contest, pick, result) * (joker ? JOKER_FACTOR : 1)) / TENTHS };
}
