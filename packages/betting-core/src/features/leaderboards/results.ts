// Results by customer, week and day. They are read from the sums by day, so no answer costs more as bets grow.

import type { UserId } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import {
  dayOf,
  decidedAtOf,
  matchOf,
  ALL_MULTIPLES,
  NO_MATCH,
  resultChangeOf,
} from "../results/count-result.ts";
import type { ResultSums } from "../results/results-table.ts";
import { owedRows } from "../../kernel/settlement/settlement.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { KeptRankings } from "./kept-rankings.ts";
import { addTo, noTally, ranked, type Sum, sumOf } from "./ranked.ts";
import { competitionOf } from "../question-refs/question-refs.ts";
import { groupOf } from "../results/count-in-season.ts";

/** A large settlement takes seconds to reach the sums. An answer adds this many of its bets itself: about 5 ms. */
const UNWRITTEN_BETS_MAX = 20_000;

/** A tally sums the bets that were won, lost or sold. `result` is a customer's gain, and in `ofHouse` the house's. */
export interface Tally {
  readonly result: number;
  readonly staked: number;
  readonly bets: number;
}

export interface Standing extends Tally {
  /** Equal results share a rank. A customer without a bet has none. */
  readonly rank: number | null;
  readonly userId: UserId;
}

export interface HouseDay extends Tally {
  readonly day: number;
  /** The largest stakes come first. */
  readonly matches: readonly (Tally & { readonly fixtureId: number; readonly name: string })[];
  /** This sums the games without a fixture. */
  readonly games: Tally;
  readonly multiples: Tally;
}

/** Days are counted from 1970-01-01 in UTC, and a span is `from` ≤ day < `to`. */
export interface Results {
  /** Ranks the customers with a bet in the span, the best first. */
  table(from?: number, to?: number): readonly Standing[];
  /** Returns one customer's row of that table; undefined if they have none. */
  standing(id: UserId, from?: number, to?: number): Standing | undefined;
  /** Ranks the customers by their singles on the games and fixtures of one competition, in all seasons. */
  ofCompetition(name: string): {
    /** The best customer comes first. */
    readonly rows: readonly Standing[];
    /** Returns one customer's row; undefined if they have none. */
    find(id: UserId): Standing | undefined;
  };
  /** Returns one customer's sums for each run of `daysEach` days, beginning at `from`. */
  ofUser(id: UserId, from: number, to: number, daysEach: number): readonly Tally[];
  /** Returns the house's side of the days that have a bet, newest first. */
  ofHouse(from: number, to: number): readonly HouseDay[];
}

type Unwritten = (day: number, account: number, match: number, change: ResultSums, game: GameRecord) => void;

export function resultsOf(state: BookState): Results {
  const rankings = new KeptRankings(state);
  const ofSpan = (from = 0, to = Number.POSITIVE_INFINITY) =>
    rankings.of(`${from} ${to}`, () => tableOf(state, from, to));
  return {
    table: (from, to) => ofSpan(from, to).rows,
    standing: (id, from, to) => ofSpan(from, to).find(id),
    // A fixture can move to another competition.
    ofCompetition: (name) => rankings.of(`in ${state.fixtures.changes} ${name}`, () => tableIn(state, name)),
    ofUser: (id, from, to, daysEach) => ofUser(state, state.accounts.find(id), from, to, daysEach),
    ofHouse: (from, to) => ofHouse(state, from, to),
  };
}

function tableOf(state: BookState, from: number, to: number): Standing[] {
  const { results, seasons } = state;
  const sums = new Map<number, Sum>();
  const add = (account: number, change: Tally): void => addTo(sumOf(sums, account), change);
  for (const day of results.days()) if (day >= from && day < to) results.each(day, "accounts", add);
  eachUnwritten(state, from, to, (_day, account, _match, change) => add(account, change));
  return ranked(state, sums, seasons.count);
}

function tableIn(state: BookState, competition: string): Standing[] {
  const { competitionSums, fixtures, questionRefs, seasons, seasonSums } = state;
  const sums = new Map<number, Sum>();
  const add = (account: number, change: Tally): void => addTo(sumOf(sums, account), change);
  const ofQuestions = questionRefs.groupOf(competition);
  if (ofQuestions !== undefined) competitionSums.each(ofQuestions, "accounts", add);
  for (const [id, fixture] of fixtures.entries()) {
    if (fixture.competition !== competition) continue;
    for (let season = 1; season <= seasons.count; season++)
      seasonSums.each(groupOf(season, id), "accounts", add);
  }
  eachUnwritten(state, 0, Number.POSITIVE_INFINITY, (_day, account, _match, change, game) => {
    if (competitionOf(state, game) === competition) add(account, change);
  });
  return ranked(state, sums, seasons.count);
}

function ofUser(state: BookState, account: number, from: number, to: number, daysEach: number): Tally[] {
  const sums = Array.from({ length: Math.ceil((to - from) / daysEach) }, noTally);
  const add = (day: number, change: Tally | undefined): void =>
    change && addTo(sums[Math.floor((day - from) / daysEach)] as Sum, change);
  for (let day = from; day < to; day++) add(day, state.results.ofAccount(day, account));
  eachUnwritten(state, from, to, (day, _account, _match, change) => add(day, change), account);
  return sums;
}

function ofHouse(state: BookState, from: number, to: number): HouseDay[] {
  const days = new Map<number, Map<number, Sum>>();
  const add = (day: number, match: number, { result, staked, bets }: Tally): void => {
    const matches = days.get(day) ?? new Map<number, Sum>();
    days.set(day, matches);
    addTo(sumOf(matches, match), { result: 0 - result, staked, bets });
  };
  for (const day of state.results.days())
    if (day >= from && day < to) state.results.each(day, "matches", (match, sums) => add(day, match, sums));
  eachUnwritten(state, from, to, (day, _account, match, change) => add(day, match, change));
  return Array.from(days, ([day, matches]) => houseDay(state, day, matches))
    .filter(({ bets }) => bets > 0)
    .sort((one, other) => other.day - one.day);
}

function houseDay({ fixtures }: BookState, day: number, sums: ReadonlyMap<number, Tally>): HouseDay {
  const matches = [...sums]
    .filter(([match, { bets }]) => match > 0 && bets > 0)
    .map(([fixtureId, tally]) =>
      Object.assign({ fixtureId, name: fixtures.get(fixtureId)?.name ?? "" }, tally),
    )
    .sort((one, other) => other.staked - one.staked || one.fixtureId - other.fixtureId);
  const total = noTally();
  for (const tally of sums.values()) addTo(total, tally);
  return {
    day,
    ...total,
    matches,
    games: sums.get(NO_MATCH) ?? noTally(),
    multiples: sums.get(ALL_MULTIPLES) ?? noTally(),
  };
}

/** Visits what pending settlements will still add to the sums of those days, for one owner or for all. */
function eachUnwritten(state: BookState, from: number, to: number, visit: Unwritten, owner?: number): void {
  let left = UNWRITTEN_BETS_MAX;
  for (const settlement of state.settlements.list) {
    if (left === 0) return;
    const game = state.games.get(settlement.game) as GameRecord;
    const day = dayOf(decidedAtOf(game) ?? Number.NaN);
    if (!(day >= from && day < to)) continue;
    for (let place = settlement.done + 1; place <= settlement.bets && left > 0; place++, left--) {
      const bet = state.order.betAt(settlement.game, place);
      if (owner !== undefined && state.ownerOf(bet) !== owner) continue;
      const change = resultChangeOf(
        state,
        settlement,
        bet,
        owedRows(state, settlement, settlement.effects, bet, 0),
      );
      if (change !== undefined) visit(day, state.ownerOf(bet), matchOf(game), change, game);
    }
  }
}
