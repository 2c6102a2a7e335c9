// What a waiting correction, void of a span or real start would make of the bets on its games. It reads no file.

import type { BookState } from "../../all-features/book-state.ts";
import { trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { decisionFor } from "../../kernel/settlement/decision.ts";
import { readGrade } from "../../kernel/settlement/grade.ts";
import { takesSpans } from "../corrections/voiding.ts";
import { type Facts, factsOf } from "../due/facts.ts";
import { gainOfMove, movesDue } from "../due/moves.ts";
import { marketsDecidedBy } from "../fixtures/deciding-matches.ts";
import { type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import type { Item, MatchResult } from "../inbox/protection.ts";
import { factsAfterVoid } from "../positions/plan-voids.ts";
import { lateSpansOf, startFault } from "../starts/plan-start.ts";
import { factsAfterStart } from "../starts/start-spans.ts";
import { gainOfSingle, gradesOf, type NewResult, newResultsOf } from "./gains-of-results.ts";

export interface Effect {
  /** The games that it changes. A decision that the book would refuse changes none. */
  readonly games: ReadonlySet<number>;
  /** The facts as they would be. */
  readonly facts: Facts;
  /** The new results by game, if it is a correction. */
  readonly results?: ReadonlyMap<number, NewResult>;
  /** What the owner of a single on one of the games would gain. */
  readonly gainOf: (bet: number, game: number) => number;
  /** False if it can change without its games, its match or a voided span. It must then not be cached. */
  readonly isSteady: boolean;
}

/** The result of a tie also depends on other matches, and on which teams are the same. */
export function effectOfCorrection(state: BookState, match: FixtureRecord, result: MatchResult): Effect {
  const isHere = !match.gameIds.some((id) => state.games.isArchived(id));
  return effectOfResults(state, isHere ? newResultsOf(state, result, state.at) : [], match.tie === undefined);
}

export function effectOfRegrade(state: BookState, { gameId, grades: texts }: Item<"regrades">): Effect {
  const [game] = inMemory(state, [gameId]);
  const grades = texts.flatMap((text) => readGrade(text) ?? []);
  const fits = game?.staked.length === grades.length;
  return effectOfResults(state, fits ? [{ game, result: decisionFor(game, grades) }] : [], true);
}

export function effectOfSpan(state: BookState, ids: readonly number[], span: Item<"voidedSpans">): Effect {
  const games = inMemory(state, ids).filter((game) => takesSpans(state, game));
  return effectOfVoids(state, games, factsAfterVoid(state, games, span), true);
}

/** Until a match is over, the end of its late span depends on the time. */
export function effectOfStart(state: BookState, match: FixtureRecord, start: Item<"realStarts">): Effect {
  const isRefused = startFault(match, start.startsAt, state.at) !== undefined;
  const ids = isRefused ? [] : marketsDecidedBy(state, match);
  const games = inMemory(state, ids).filter((game) => takesSpans(state, game));
  const query = { ...start, startsAt: trusted<UnixMillis>(start.startsAt) };
  const facts = factsAfterStart(state, { match, games, lateIn: lateSpansOf(state, match, query, state.at) });
  return effectOfVoids(state, games, facts, isOver(match) && start.startsAt <= state.at);
}

function effectOfResults(state: BookState, results: readonly NewResult[], isSteady: boolean): Effect {
  const byGame = new Map(results.map((each) => [each.game.text.id, each]));
  return {
    games: new Set(byGame.keys()),
    facts: factsOf(state, { grades: gradesOf(results) }),
    results: byGame,
    gainOf: (bet, game) => gainOfSingle(state, byGame.get(game)!, bet),
    isSteady,
  };
}

function effectOfVoids(
  state: BookState,
  games: readonly GameRecord[],
  facts: Facts,
  isSteady: boolean,
): Effect {
  return {
    games: new Set(games.map(({ text }) => text.id)),
    facts,
    gainOf: (bet, game) =>
      movesDue(state, bet, facts).reduce((sum, move) => sum + gainOfMove(state, facts.gameOf(game), move), 0),
    isSteady,
  };
}

export function inMemory({ games }: BookState, ids: Iterable<number>): GameRecord[] {
  return [...ids].flatMap((id) => (games.isArchived(id) ? [] : (games.get(id) ?? [])));
}
