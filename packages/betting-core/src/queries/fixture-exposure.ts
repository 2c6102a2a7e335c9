// What the house stands to win or lose on a whole fixture. One score decides many markets, so their worst cases do not add up.

import { type MarketRecord, marketsOf } from "../fixtures/markets-of.ts";
import { decisionFor } from "../games/decision.ts";
import { settlementOf } from "../games/settlement.ts";
import { isWithdrawn } from "../games/standing.ts";
import type { Score } from "../markets/facts.ts";
import { gradeMarket } from "../markets/grade-market.ts";
import type { Grade } from "../markets/grade.ts";
import type { BookState } from "../state/book-state.ts";
import type { FixtureRecord } from "../state/fixtures-table.ts";
import type { GameRecord } from "../state/game-record.ts";
import type { Decision } from "../state/game-result.ts";
import { trusted } from "../units.ts";
import type { FixtureExposureView } from "../views.ts";
import { exposureView } from "./game-queries.ts";

/** 0–0, 0–1, … 9–9. */
const SCORES = Array.from({ length: 100 }, (_, at): Score => [Math.floor(at / 10), at % 10]);

export function fixtureExposure(state: BookState, fixture: FixtureRecord): FixtureExposureView {
  const games = marketsOf(state, fixture);
  const markets = games.map((game) => {
    const { gameId, outcomes } = exposureView(game);
    return { gameId, outcomes: outcomes.map(({ key, staked, result }) => ({ key, staked, result })) };
  });
  const rest = games.reduce((sum, game) => sum + (isDecidedByScore(game) ? 0 : worstCaseOf(state, game)), 0);
  if (!games.some(isDecidedByScore)) return { markets, worst: { result: trusted(rest) } };
  const lists = games
    .filter((game) => game.totalStaked > 0 && isDecidedByScore(game))
    .map((game) => byScore(state, game));
  const totals = SCORES.map((_, at) => lists.reduce((sum, results) => sum + (results[at] as number), rest));
  const least = Math.min(...totals);
  return { markets, worst: { score: SCORES[totals.indexOf(least)] as Score, result: trusted(least) } };
}

function isDecidedByScore(game: MarketRecord): boolean {
  return game.result === null && gradesAt(game, [0, 0]) !== undefined;
}

function gradesAt({ desk, staked }: MarketRecord, score: Score): Grade[] | undefined {
  return gradeMarket(desk.kind, { state: "final", score }, staked.length);
}

/** The results that scores can give to a type and line, and which of them each score gives. There are some 5000 of these. */
const gradings = new Map<string, { readonly decisions: Decision[]; readonly ofScore: number[] }>();

/** What the house wins on a market at each score. */
function byScore(state: BookState, game: MarketRecord): number[] {
  const name = JSON.stringify(game.desk.kind);
  let grading = gradings.get(name);
  if (grading === undefined) {
    const texts = SCORES.map((score) => String(gradesAt(game, score)));
    const distinct = [...new Set(texts)];
    const decisions = distinct.map((text) => decisionFor(game, text.split(",") as Grade[]));
    grading = { decisions, ofScore: texts.map((text) => distinct.indexOf(text)) };
    gradings.set(name, grading);
  }
  const results = grading.decisions.map((decision) => settlementOf(state, game, decision).bookResult);
  return grading.ofScore.map((place) => results[place] as number);
}

function worstCaseOf(state: BookState, game: GameRecord): number {
  if (game.result !== null) return settlementOf(state, game, game.result).bookResult;
  const { outcomes } = exposureView(game);
  return Math.min(
    ...outcomes.filter((_, position) => !isWithdrawn(game, position)).map(({ result }) => result),
  );
}
