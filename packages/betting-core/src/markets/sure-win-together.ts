// Whether bets on several markets of a match can win together at every score. For reads only: it uses fractions.
//
// Give each possible ending a price, such that no outcome returns more than its stake at these prices. If the prices
// can sum to 1, they are chances under which no bet gains, so no set of bets wins at every ending. Otherwise such a set
// exists, by the duality of linear programs.

import type { Facts, Score } from "../kernel/base/refusal-details.ts";
import { ODDS_SCALE } from "../kernel/base/units.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import { isArbitrage } from "../kernel/pricing/arbitrage.ts";
import { paidFor } from "../kernel/settlement/grade.ts";
import type { ScoreSoFar } from "./decided-outcomes.ts";
import { isAbove } from "./facts.ts";
import { gradeMarket } from "./grade-market.ts";
import type { Lines } from "./market-declaration.ts";
import { asksWhoWon, lineOf, placesOf, QUARTERS } from "./market-kind.ts";
import { MARKETS } from "./market-types.ts";
import { type Sport, SPORT } from "./sport.ts";

/** A market with its odds in ten-thousandths; 0 is not offered. */
export interface Offer {
  readonly kind: MarketKind;
  readonly odds: readonly number[];
}

/** Every score is tried up to so many more goals a side. Beyond that, only those near a line are. */
const GOALS_TRIED = 7;
/** Outcomes times endings. A standard set of markets has about a hundredth of this. */
const CELLS_MAX = 2_000_000;
const PIVOTS_MAX = 1_000;
const EPSILON = 1e-9;
/** Half of this stake, and of its payout, is a whole number. */
const STAKE = 2 * ODDS_SCALE;

/**
 * It compares the markets that one score grades: regular time with its first half, overtime, and sets. Who wins in the
 * end follows from each of these, unless it is a draw. In tennis it follows only from the sets.
 */
export function allowsSureWin(
  offers: readonly Offer[],
  standing: ScoreSoFar = { score: [0, 0] },
  sport: Sport = "football",
): boolean {
  const graded = offers.filter(({ kind }) => !asksWhoWon(kind));
  const onWinner = offers.filter(({ kind }) => asksWhoWon(kind));
  if (onWinner.some(({ odds }) => odds.length > 2)) return winsAtEveryOrder(onWinner);
  const bySets = onWinner.map(({ odds }): Offer => ({ kind: { type: "winner" }, odds }));
  const byScore = SPORT[sport].score.decidedBy === "sets" ? [] : bySets;
  const of = (period: MarketKind["period"]): Offer[] =>
    graded
      .filter(({ kind }) => kind.period === period)
      .map(({ kind: { type, line = 0 }, odds }) => ({ kind: { type, line }, odds }));
  const regular = graded.filter(({ kind }) => (kind.period ?? "firstHalf") === "firstHalf");
  return (
    winsAtEveryEnding([...regular, ...byScore], standing) ||
    winsAtEveryEnding([...of("withOvertime"), ...byScore], standing) ||
    winsAtEveryEnding([...of("sets"), ...bySets], { score: [0, 0] })
  );
}

/** A bet on a runner also wins in a market that pays more places, so each market can borrow the longer odds of those. */
function winsAtEveryOrder(offers: readonly Offer[]): boolean {
  return offers.some(({ kind, odds }) => {
    const wider = offers.filter((other) => placesOf(other.kind) >= placesOf(kind));
    const best = odds.map((_, runner) => Math.max(...wider.map((other) => other.odds[runner] ?? 0)));
    return isArbitrage(best, placesOf(kind));
  });
}

/** A few scores clear most offers. Only a suspicion is worth the search for a rare score at which the bets lose. */
function winsAtEveryEnding(offers: readonly Offer[], standing: ScoreSoFar): boolean {
  return (
    offers.length > 1 &&
    [false, true].every((isThorough) => winsAtAll(offers, endingsOf(offers, standing, isThorough)))
  );
}

function winsAtAll(offers: readonly Offer[], endings: readonly Facts[]): boolean {
  const outcomes = offers.reduce((sum, { odds }) => sum + odds.length, 0);
  if (outcomes * endings.length > CELLS_MAX) return false;
  const returns = offers.flatMap(({ kind, odds }) => {
    const grades = endings.map((ending) => gradeMarket(kind, ending, odds.length) ?? []);
    return odds.flatMap((price, position) =>
      price === 0 ? [] : [grades.map((each) => paidFor(each[position] ?? "void", STAKE, 2 * price) / STAKE)],
    );
  });
  return returns.length > 0 && !pricesReachOne(returns, endings.length);
}

/** One ending for each way in which the markets can be graded. */
function endingsOf(
  offers: readonly Offer[],
  { score: floor, halfTime: known }: ScoreSoFar,
  isThorough: boolean,
): Facts[] {
  const ofHalf = offers.filter(
    ({ kind }) => kind.period !== undefined || MARKETS[kind.type].gradedBy === "bothScores",
  );
  const ofMatch = offers.filter(({ kind }) => kind.period === undefined);
  const low = isThorough ? lowScores(floor) : [];
  const halves = scoresWithGrades(
    ofHalf,
    known !== undefined || ofHalf.length === 0 ? [known ?? floor] : scoresNear(ofHalf, floor, low),
  );
  const earlier = isThorough ? [...low, ...halves.map(([score]) => score)] : [];
  const finals = scoresWithGrades(ofMatch, scoresNear(offers, floor, earlier));
  const endings = new Map<number, Facts>();
  for (const [score, ofFinal] of finals) {
    for (const [halfTime, ofFirst] of halves) {
      const key = ofFinal * halves.length + ofFirst;
      if (!endings.has(key) && !isAbove(halfTime, score))
        endings.set(key, { state: "final", score, halfTime });
    }
  }
  const hasWinner = offers.some(({ kind }) => asksWhoWon(kind));
  return [...endings.values()].flatMap((ending) =>
    hasWinner && ending.score?.[0] === ending.score?.[1]
      ? [
          { ...ending, winner: 1 },
          { ...ending, winner: 2 },
        ]
      : [ending],
  );
}

/** Scores that give these markets the same grades get the same number. */
function scoresWithGrades(offers: readonly Offer[], scores: readonly Score[]): [Score, number][] {
  const numbers = new Map<string, number>();
  return scores.map((score) => {
    const facts: Facts = { state: "final", score, halfTime: score };
    const grades = offers.map(({ kind, odds }) => gradeMarket(kind, facts, odds.length)).join();
    if (!numbers.has(grades)) numbers.set(grades, numbers.size);
    return [score, numbers.get(grades) as number];
  });
}

function lowScores(floor: Score): Score[] {
  return Array.from({ length: GOALS_TRIED * GOALS_TRIED }, (_, at): Score => {
    return [floor[0] + Math.floor(at / GOALS_TRIED), floor[1] + (at % GOALS_TRIED)];
  });
}

/** @param earlier from each of these scores, one side alone also goes on to each line */
function scoresNear(offers: readonly Offer[], floor: Score, earlier: readonly Score[]): Score[] {
  const scores = [...lowScores(floor), ...earlier];
  const linesOf = (counts: Lines["counts"]): number[] =>
    offers.flatMap(({ kind }) => {
      const { lines } = MARKETS[kind.type];
      return lines !== "none" && lines.counts === counts ? lineOf(kind) / QUARTERS : [];
    });
  const around = (lines: readonly number[]): Set<number> =>
    new Set(lines.flatMap((line) => [-1, 0, 1, 2].map((step) => Math.floor(line) + step)));
  const leads = [0, ...linesOf("headStart").map((line) => -line)];
  const totals = linesOf("goals");
  const many = Math.max(...totals, ...leads.map(Math.abs)) + 2 * (floor[0] + floor[1] + GOALS_TRIED);
  for (const total of around([...totals, many])) {
    for (const lead of [...around(leads), total - 2 * floor[1], 2 * floor[0] - total]) {
      const score: Score = [(total + lead) / 2, (total - lead) / 2];
      const isNew = Math.max(score[0] - floor[0], score[1] - floor[1]) >= GOALS_TRIED;
      if (isNew && Number.isInteger(score[0])) scores.push(score);
    }
  }
  for (const goals of new Set(earlier.flat())) {
    for (const total of around([...totals, many]))
      scores.push([goals, total - goals], [total - goals, goals]);
    for (const lead of around(leads)) scores.push([goals, goals - lead], [goals + lead, goals]);
  }
  return scores.filter((score) => !isAbove(floor, score));
}

/** The simplex method raises the sum of the prices, while each row of `returns` times the prices stays at most 1. */
function pricesReachOne(returns: readonly (readonly number[])[], endings: number): boolean {
  // The last column has what is left of each bound. In `gains` it has the negative sum.
  const rows = returns.map((row) => Float64Array.from([...row, 1]));
  const gains = new Float64Array(endings + 1).fill(1, 0, endings);
  for (let pivots = 0; pivots < PIVOTS_MAX && -gains[endings]! < 1 - EPSILON; pivots++) {
    let column = 0;
    for (let other = 1; other < endings; other++) if (gains[other]! > gains[column]!) column = other;
    if (gains[column]! <= EPSILON) return false;
    const roomIn = (row: Float64Array): number => row[endings]! / row[column]!;
    let tightest: Float64Array | undefined;
    for (const row of rows) {
      if (row[column]! > EPSILON && (tightest === undefined || roomIn(row) < roomIn(tightest)))
        tightest = row;
    }
    if (tightest === undefined) return true;
    pivot([...rows, gains], tightest, column);
  }
  return true;
}

function pivot(rows: readonly Float64Array[], chosen: Float64Array, column: number): void {
  const divisor = chosen[column]!;
  chosen[column] = 1;
  for (let at = 0; at < chosen.length; at++) chosen[at]! /= divisor;
  for (const row of rows) {
    const factor = row[column]!;
    if (row === chosen || factor === 0) continue;
    row[column] = 0;
    for (let at = 0; at < row.length; at++) row[at]! -= factor * chosen[at]!;
  }
}
