// What the facts that the book knows make of one market: its grades, or what it still lacks.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import type { Facts } from "../../kernel/base/refusal-details.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { gradesUnder } from "../../kernel/settlement/decision.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import { factsForMarket, fieldLacked, type NeededField } from "../../markets/facts.ts";
import { gradeAbandonedEvenly, gradeAtAnyHalfTime, gradeMarket } from "../../markets/grade-market.ts";
import { asksWhoWon } from "../../markets/market-kind.ts";
import { fieldInDoubt } from "../../markets/possible-scores.ts";
import { allGraded, oneWinner } from "../../markets/score-grades.ts";
import { sportOf } from "../../markets/sport.ts";
import { type Tie, type TieResult, tieResult } from "../../markets/tie.ts";
import { type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { isRuledOut } from "../fixtures/holds.ts";
import { followsTie, isLoneLeg, partsOfTie, tieMarketsElsewhere } from "../fixtures/tie-markets.ts";
import { type MarketRecord, marketsOf } from "./markets-of.ts";

/** What a market of a finished fixture waits for: a field of the facts, or the other matches of its tie. */
export type Lack = NeededField | "tie";

/** Before its fixture has ended, a market may have neither. */
export interface MarketGrades {
  readonly grades?: Grade[] | undefined;
  readonly lacks?: Lack;
  /** The facts have that field, but the sport does not allow its value. */
  readonly unconfirmed?: true;
}

/**
 * The fixture's own markets, and then those that follow its tie elsewhere. Archived ones of these are left out: facts
 * recall them first, and the tick changes nothing that has a result.
 */
export function marketsGradedBy(state: BookState, fixture: FixtureRecord): MarketRecord[] {
  const { games } = state;
  const elsewhere = tieMarketsElsewhere(state, fixture).filter((id) => !games.isArchived(id));
  return [...marketsOf(state, fixture), ...elsewhere.map((id) => games.get(id) as MarketRecord)];
}

/** @param changed a fixture that counts in place of the stored one */
export function gradesOf(state: BookState, game: MarketRecord, changed: FixtureRecord): MarketGrades {
  const fixture = game.trading.fixture === changed.id ? changed : (state.fixtures.of(game) as FixtureRecord);
  if (followsTie(fixture, game)) return gradesByTie(state, game, fixture, changed);
  const { facts } = fixture;
  if (facts === null) return {};
  const { kind } = game.trading;
  if (facts.state === "final" && isLoneLeg(fixture) && asksWhoWon(kind)) return { lacks: "tie" };
  if (facts.state === "abandoned" && voidsEvenly(state, game))
    return { grades: gradeAbandonedEvenly(kind, facts, game.staked.length) };
  const lacks = facts.state === "final" ? fieldLacked(kind, facts, sportOf(fixture)) : undefined;
  if (lacks === undefined) return gradesInSport(state, game, fixture, facts);
  // An older book settled what the final score alone decides, and its results stand. But that left bets which could only
  // win or become void, such as a goalless first half.
  const infers = state.version < SINCE.evenVoids || (game.result !== null && !isAllVoid(game));
  const grades =
    lacks === "halfTime" && infers ? gradeAtAnyHalfTime(kind, facts, game.staked.length) : undefined;
  return grades === undefined ? { lacks } : { grades };
}

function gradesInSport(
  state: BookState,
  game: MarketRecord,
  fixture: FixtureRecord,
  facts: Facts,
): MarketGrades {
  const [{ kind }, outcomes, sport] = [game.trading, game.staked.length, sportOf(fixture)];
  const grades = gradeMarket(kind, factsForMarket(kind, facts, sport), outcomes);
  if (state.version < SINCE.possibleScores || grades === undefined) return { grades };
  if (isRuledOut(state, fixture, game) && (game.result === null || isAllVoid(game)))
    return { grades: allGraded(outcomes, "void") };
  const lacks = facts.state === "final" ? fieldInDoubt(kind, facts, sport) : undefined;
  return lacks === undefined ? { grades } : { lacks, unconfirmed: true };
}

/**
 * Only version 5 voids what the score of an abandoned match has decided. A market that an abandonment has settled keeps the
 * rule of that time when the score is corrected.
 */
function voidsEvenly({ version, fixtures }: BookState, game: MarketRecord): boolean {
  if (version < SINCE.evenVoids) return false;
  const known = fixtures.of(game)?.facts;
  if (known?.state !== "abandoned" || game.result === null) return version < SINCE.decidedStands;
  return isAllVoid(game) && (version < SINCE.decidedStands || isDecidedBy(known, game));
}

/** Whether the facts of an abandoned match decide the market, by the rule of every version but 5. */
export function isDecidedBy(facts: Facts, { trading, staked }: MarketRecord): boolean {
  return gradeMarket(trading.kind, facts, staked.length)?.some((grade) => grade !== "void") ?? false;
}

/** What a market without a result waits for, as views show it. */
export function lackOf({ lacks, unconfirmed }: MarketGrades): Omit<MarketGrades, "grades"> {
  return { ...present("lacks", lacks), ...present("unconfirmed", unconfirmed) };
}

export function resultOfTie(state: BookState, fixture: FixtureRecord, changed: FixtureRecord): TieResult {
  return tieResult(fixture.tie as Tie, sportOf(fixture), partsOfTie(state, fixture, changed));
}

/** Whether the market has a result that returns all stakes. */
export function isAllVoid(game: GameRecord): boolean {
  return game.result !== null && gradesUnder(game, game.result).every((grade) => grade === "void");
}

function gradesByTie(
  state: BookState,
  game: MarketRecord,
  fixture: FixtureRecord,
  changed: FixtureRecord,
): MarketGrades {
  const result = resultOfTie(state, fixture, changed);
  // The stakes on an abandoned match stay returned, however its tie goes on.
  const staysVoid = fixture !== changed && isAllVoid(game);
  if (fixture.facts?.state === "abandoned" && (staysVoid || typeof result !== "number"))
    return { grades: allGraded(2, "void") };
  if (typeof result === "number") return { grades: oneWinner(2, result - 1) };
  return isOver(fixture) ? { lacks: result === "open" ? "tie" : "winner" } : {};
}
