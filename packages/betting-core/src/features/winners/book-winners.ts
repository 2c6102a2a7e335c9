// The desk's questions about who wins, and why: see docs/guides/risk.md.

import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import { present } from "../../kernel/base/present.ts";
import { type Odds, trusted, type UserId } from "../../kernel/base/units.ts";
import { strategyOf } from "../../kernel/games/market-prices.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { termsOfPerson } from "../customers/terms.ts";
import type { Steps } from "../positions/steps.ts";
import { MarketCourse } from "./market-course.ts";
import type { PickList } from "./pick-list.ts";
import { ownBets } from "./recent-bets.ts";
import { personOf, PICKS_MAX, stepCounter, survey } from "./survey.ts";
import { Tally } from "./tally.ts";
import { picksAround, togetherWith } from "./together.ts";
import type { JudgedPickView, WinnersOrder, WinnersPeriod, WinnerView } from "./views.ts";

const RANKED_MAX = 50;
/** This many of a person's newest picks are listed, and compared with those of others. */
const NEWEST_PICKS_MAX = 200;

/** Whoever bets often is sometimes early by chance, so early matches are weighted by their share of all. */
const MEASURES: Record<WinnersOrder, (tally: Tally) => number> = {
  closing: ({ score }) => score,
  moves: ({ beforeMove, matches }) => (beforeMove * beforeMove) / matches,
  goals: ({ beforeGoal, matches }) => (beforeGoal * beforeGoal) / matches,
  profit: ({ profit }) => profit,
};

/** Both reads cover the bets since the log time `from`. The book may apply entries between their steps. */
export interface BookWinners {
  /** The first 50 people by that measure, of those for whom it is above 0. */
  ranking(
    by: WinnersOrder,
    from: number,
    at?: number,
  ): Steps<WinnersPeriod & { readonly items: WinnerView[] }>;
  /** The betting of this user's person, with the newest 200 picks. It is undefined if the user has no account. */
  customer(
    user: UserId,
    from: number,
    at?: number,
  ): Steps<(WinnersPeriod & { readonly customer: WinnerView; readonly picks: JudgedPickView[] }) | undefined>;
}

export function winnersOf(state: BookState): BookWinners {
  return {
    *ranking(by, from, at = 0) {
      const { period, picks, tallies } = yield* survey(state, from, Math.max(at, state.at));
      const first = yield* firstBy(state, tallies.values(), MEASURES[by]);
      const rows = yield* newestRows(state, picks, first);
      const items: WinnerView[] = [];
      for (const tally of first) {
        items.push(yield* winnerView(state, tally, picks, rows.get(tally.person)!));
        yield;
      }
      return { ...period, items };
    },
    *customer(user, from, at = 0) {
      const account = state.accounts.find(user);
      if (account === 0) return undefined;
      const [person, now] = [personOf(state, account), Math.max(at, state.at)];
      const { period, picks, tallies } = yield* survey(
        state,
        from,
        now,
        PICKS_MAX,
        ownBets(state, person, from),
      );
      const tally = tallies.get(person) ?? new Tally(person);
      const rows = (yield* newestRows(state, picks, [tally])).get(person)!;
      const around = yield* picksAround(state, picks, rows, period.from);
      const rowsAround = (yield* newestRows(state, around, [tally])).get(person)!;
      const customer = yield* winnerView(state, tally, around, rowsAround);
      return { ...period, customer, picks: rows.map((row) => pickView(state, picks, row, now)) };
    },
  };
}

function* firstBy(
  state: BookState,
  tallies: Iterable<Tally>,
  measure: (tally: Tally) => number,
): Steps<Tally[]> {
  const first: Tally[] = [];
  const isStepFull = stepCounter(state);
  for (const tally of tallies) {
    const value = measure(tally);
    if (value > 0) {
      const place = countWhile(first.length, (each) => measure(first[each]!) >= value);
      first.splice(place, 0, tally);
      if (first.length > RANKED_MAX) first.pop();
    }
    if (isStepFull(1)) yield;
  }
  return first;
}

function* newestRows(state: BookState, picks: PickList, of: readonly Tally[]): Steps<Map<number, number[]>> {
  const rows = new Map(of.map(({ person }): [number, number[]] => [person, []]));
  const isStepFull = stepCounter(state);
  for (let row = 1; row <= picks.count; row++) {
    const own = rows.get(picks.person.get(row));
    if (own !== undefined && own.length < NEWEST_PICKS_MAX) own.push(row);
    if (isStepFull(1)) yield;
  }
  return rows;
}

function* winnerView(
  state: BookState,
  tally: Tally,
  list: PickList,
  rows: readonly number[],
): Steps<WinnerView> {
  const { accounts, persons } = state;
  const { person, picks, matches, staked, profit, edgeBp, score, beforeMove, beforeGoal } = tally;
  const together = yield* togetherWith(state, list, rows);
  const { stakeMax, shareBp } = termsOfPerson(state, person) ?? {};
  return {
    userId: accounts.nameOf(person),
    linked: persons.accountsOf(person).flatMap((each) => (each === person ? [] : accounts.nameOf(each))),
    picks,
    matches,
    staked: trusted(staked),
    profit,
    edgeBp,
    score: Math.round(10 * score) / 10,
    beforeMove,
    beforeGoal,
    together,
    terms: { ...present("stakeMax", stakeMax), ...present("shareBp", shareBp) },
  };
}

function pickView(state: BookState, picks: PickList, row: number, now: number): JudgedPickView {
  const pick = picks.get(row);
  const game = state.games.get(pick.game)!;
  const { closingOdds, ...early } = new MarketCourse(state, game, now).judge(pick);
  return {
    kind: pick.kind,
    id: pick.id,
    gameId: trusted(pick.game),
    question: game.text.question,
    label: game.text.labels[pick.position]!,
    placedAt: trusted(pick.at),
    stake: trusted(pick.stake),
    odds: trusted(pick.odds),
    ...(strategyOf(game).pool && { isPool: true }),
    closingOdds: closingOdds as Odds | null,
    ...early,
  };
}
