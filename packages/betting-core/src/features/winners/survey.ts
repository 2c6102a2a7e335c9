// Reads the bets of a period and sums them by person. The book keeps no such sums, so they cost a bet nothing, and they
// follow every void, correction and link.

import { trusted } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { Steps } from "../positions/steps.ts";
import { matchOf } from "../risk/risk-index.ts";
import { MarketCourse } from "./market-course.ts";
import { PickList } from "./pick-list.ts";
import { type RecentBet, recentBets } from "./recent-bets.ts";
import { Tally } from "./tally.ts";
import type { WinnersPeriod } from "./views.ts";

/** A survey holds about 40 bytes for each pick until it has answered. */
export const PICKS_MAX = 1_000_000;
/** A step of this many rows takes a few milliseconds. */
const ROWS_PER_STEP = 1_024;
/** A market takes as long to read as this many rows. */
const ROWS_PER_MARKET = 16;

export interface Survey {
  readonly period: WinnersPeriod;
  readonly picks: PickList;
  /** By person. */
  readonly tallies: ReadonlyMap<number, Tally>;
}

/** @param bets those of the period, newest first, with undefined for a row that was read for nothing */
export function* survey(
  state: BookState,
  from: number,
  now: number,
  picksMax = PICKS_MAX,
  bets: Iterable<RecentBet | undefined> = recentBets(state, from),
): Steps<Survey> {
  const picks = new PickList();
  const tallies = new Map<number, Tally>();
  const isStepFull = stepCounter(state);
  let period: WinnersPeriod = { from: trusted(from), shortened: false };
  for (const bet of bets) {
    if (isStepFull(bet?.picks.length ?? 1)) yield;
    if (bet === undefined) continue;
    if (picks.count >= picksMax) {
      period = { from: trusted(bet.at), shortened: true };
      break;
    }
    const person = personOf(state, bet.account);
    let tally = tallies.get(person);
    if (tally === undefined) tallies.set(person, (tally = new Tally(person)));
    tally.staked += bet.cost;
    tally.profit += bet.profit;
    picks.add(person, bet);
  }
  const found = { period, picks, tallies };
  yield* judgePicks(state, found, now);
  return found;
}

/** A person goes by their oldest account. */
export function personOf({ persons }: BookState, account: number): number {
  return Math.min(...persons.accountsOf(account));
}

function* judgePicks(state: BookState, { picks, tallies }: Survey, now: number): Steps {
  const isStepFull = stepCounter(state);
  for (const [match, games] of yield* byMatch(state, picks.oldest.keys())) {
    for (const game of games) {
      const course = new MarketCourse(state, state.games.get(game)!, now);
      if (isStepFull(ROWS_PER_MARKET)) yield;
      for (const oldest of picks.oldest.get(game)!) {
        for (let row = oldest ?? 0; row !== 0; row = picks.newer.get(row)) {
          const pick = picks.get(row);
          tallies.get(pick.person)!.count(match, pick.stake, pick.odds, course.judge(pick));
          if (isStepFull(1)) yield;
        }
      }
    }
  }
}

function* byMatch(state: BookState, games: Iterable<number>): Steps<Map<number, number[]>> {
  const matches = new Map<number, number[]>();
  const isStepFull = stepCounter(state);
  for (const game of games) {
    const match = matchOf(state.games.get(game)!);
    matches.set(match, [...(matches.get(match) ?? []), game]);
    if (isStepFull(1)) yield;
  }
  return matches;
}

/** Returns a function that counts rows, and says when to pause. Reading a block of the archive fills a step. */
export function stepCounter({ files }: BookState): (rows: number) => boolean {
  let counted = 0;
  let { reads } = files;
  return (rows) => {
    counted += rows;
    if (counted < ROWS_PER_STEP && reads === files.reads) return false;
    counted = 0;
    ({ reads } = files);
    return true;
  };
}
