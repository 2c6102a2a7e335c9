// What the house stands to win or lose on a whole fixture, with singles and legs. One score decides many markets, so
// their worst cases do not add up.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import type { Score } from "../../kernel/base/refusal-details.ts";
import { trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { Decision } from "../../kernel/games/game-result.ts";
import { exposureView } from "../../kernel/games/game-view.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import { decisionFor } from "../../kernel/settlement/decision.ts";
import { settlementOf } from "../../kernel/settlement/game-settlement.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import { gradeMarket } from "../../markets/grade-market.ts";
import { asksWhoWon } from "../../markets/market-kind.ts";
import { standingOf } from "../fixtures/fixture-life.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { hasSureWin } from "../matches/fixture-warnings.ts";
import { type MarketRecord, marketsOf } from "../matches/markets-of.ts";
import { loadMaxOf, loadsIn } from "../multiples/loads.ts";
import { gameExposure, legsIfWins } from "./game-exposure.ts";
import { gradesIfScoreStays } from "./if-scores-stay.ts";
import { atWorst, type LegGroup, legGroupsOf, onEnded } from "./leg-sums.ts";
import type { FixtureExposureView } from "./views.ts";

const GOALS_MAX = 9;
/** 0–0, 0–1, … 9–9. */
const SCORES = Array.from({ length: 100 }, (_, at): Score => [Math.floor(at / 10), at % 10]);

export function fixtureExposure(state: BookState, fixture: FixtureRecord): FixtureExposureView {
  const games = marketsOf(state, fixture);
  const markets = games.map((game) => marketExposure(state, game));
  const ofSingles = worstOf(state, fixture, []);
  if (state.version < SINCE.fixtureDetails) return { markets, worst: ofSingles };
  // A builder or an each-way bet is in the sums of several games, and counts in the first of them.
  const groups = games.flatMap((game) => groupsIn(game, legGroupsOf(state, game.text.id)));
  const stays = ifScoreStays(state, fixture, groups);
  const sum = (name: "count" | "cost"): number => groups.reduce((all, group) => all + group[name], 0);
  return {
    markets,
    worst: groups.length === 0 ? ofSingles : worstOf(state, fixture, groups),
    ...(stays && { ifScoreStays: trusted(stays.singles + stays.multiples) }),
    ...(groups.length > 0 && {
      legs: { open: sum("count"), staked: trusted(sum("cost")) },
      singles: { worst: ofSingles.result, ...(stays && { ifScoreStays: trusted(stays.singles) }) },
    }),
    warnings: hasSureWin(state, { fixture }) ? ["arbitrage"] : [],
  };
}

function groupsIn({ text }: GameRecord, groups: readonly LegGroup[]): LegGroup[] {
  return groups.filter(({ picks }) => picks[0]!.game === text.id);
}

function marketExposure(state: BookState, game: GameRecord): FixtureExposureView["markets"][number] {
  const { gameId, marginMax, outcomes, legs } = gameExposure(state, game);
  const loads = legs === undefined ? undefined : loadsIn(state, gameId);
  const loadMax = loads && loadMaxOf(state, game);
  return {
    gameId,
    ...present("marginMax", marginMax),
    ...(loadMax !== undefined && { loadMax: trusted(loadMax) }),
    outcomes: outcomes.map(({ key, staked, result, multiples }, position) => ({
      key,
      staked,
      result,
      ...present("multiples", multiples),
      ...present("load", loads?.[position]),
    })),
  };
}

/**
 * What the house wins if the match ends at its live score. A market that this score leaves open counts its singles at
 * their worst. A multiple counts only if this score ends it.
 */
function ifScoreStays(
  state: BookState,
  fixture: FixtureRecord,
  groups: readonly LegGroup[],
): { readonly singles: number; readonly multiples: number } | undefined {
  if (fixture.live === undefined || standingOf(fixture) === undefined) return undefined;
  const gradesOf = new Map<number, Grade[] | undefined>();
  let singles = 0;
  for (const game of marketsOf(state, fixture)) {
    const grades = gradesIfScoreStays(state, game);
    gradesOf.set(game.text.id, grades);
    if (game.totalStaked === 0 || game.result !== null) continue;
    singles +=
      grades === undefined
        ? worstCaseOf(state, game, [])
        : settlementOf(state, game, decisionFor(game, grades)).bookResult;
  }
  return { singles, multiples: onEnded(groups, ({ game, position }) => gradesOf.get(game)?.[position]) };
}

function worstOf(
  state: BookState,
  fixture: FixtureRecord,
  groups: readonly LegGroup[],
): FixtureExposureView["worst"] {
  const games = marketsOf(state, fixture);
  const byScore = games.filter(isDecidedByScore);
  const rest = games
    .filter((game) => !byScore.includes(game))
    .reduce((sum, game) => sum + worstCaseOf(state, game, groupsIn(game, groups)), 0);
  if (byScore.length === 0) return { result: trusted(rest) };
  const lists = byScore
    .filter(({ totalStaked }) => totalStaked > 0)
    .map((game) => singlesByScore(state, game));
  if (groups.length > 0) lists.push(legsByScore(byScore, groups));
  const [home, away] = (fixture.live?.score ?? [0, 0]).map((goals) => Math.min(goals, GOALS_MAX)) as [
    number,
    number,
  ];
  const totals = SCORES.map((score, at) =>
    score[0] < home || score[1] < away
      ? Number.POSITIVE_INFINITY
      : lists.reduce((sum, results) => sum + (results[at] as number), rest),
  );
  const least = Math.min(...totals);
  return { score: SCORES[totals.indexOf(least)] as Score, result: trusted(least) };
}

function isDecidedByScore(game: MarketRecord): boolean {
  // Overtime can turn a draw either way, so the score of regular time does not decide these.
  const { kind } = game.trading;
  return (
    game.result === null &&
    !asksWhoWon(kind) &&
    kind.period === undefined &&
    gradesAt(game, [0, 0]) !== undefined
  );
}

function gradesAt({ trading, staked }: MarketRecord, score: Score): Grade[] | undefined {
  return gradeMarket(trading.kind, { state: "final", score }, staked.length);
}

/** The results that scores can give to a type and line, and which of them each score gives. */
interface Grading {
  readonly grades: readonly Grade[][];
  readonly decisions: readonly Decision[];
  readonly ofScore: readonly number[];
}

/** There are some 5000 types and lines. */
const gradings = new Map<string, Grading>();

function gradingOf(game: MarketRecord): Grading {
  const name = JSON.stringify(game.trading.kind);
  let grading = gradings.get(name);
  if (grading === undefined) {
    const texts = SCORES.map((score) => String(gradesAt(game, score)));
    const distinct = [...new Set(texts)];
    const grades = distinct.map((text) => text.split(",") as Grade[]);
    const decisions = grades.map((each) => decisionFor(game, each));
    grading = { grades, decisions, ofScore: texts.map((text) => distinct.indexOf(text)) };
    gradings.set(name, grading);
  }
  return grading;
}

/** What the house wins on a market's singles at each score. */
function singlesByScore(state: BookState, game: MarketRecord): number[] {
  const { decisions, ofScore } = gradingOf(game);
  const results = decisions.map((decision) => settlementOf(state, game, decision).bookResult);
  return ofScore.map((place) => results[place] as number);
}

/** The least that the house wins at each score on the multiples with a leg in these markets. */
function legsByScore(games: readonly MarketRecord[], all: readonly LegGroup[]): number[] {
  const groups = games.flatMap((game) => groupsIn(game, all));
  const byGame = new Map(games.map((game) => [game.text.id, gradingOf(game)]));
  return SCORES.map((_, at) =>
    atWorst(groups, ({ game, position }) => {
      const grading = byGame.get(game);
      return grading?.grades[grading.ofScore[at]!]![position];
    }),
  );
}

function worstCaseOf(state: BookState, game: GameRecord, groups: readonly LegGroup[]): number {
  if (game.result !== null) return settlementOf(state, game, game.result).bookResult;
  const results = exposureView(game).outcomes.map(({ result }, at) => result + legsIfWins(game, groups, at));
  return Math.min(...results.filter((_, position) => !isWithdrawn(game, position)));
}
