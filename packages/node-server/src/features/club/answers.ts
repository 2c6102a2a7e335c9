// Rounds, seasons and picks as the routes show them.
import {
  type Book,
  type GameView,
  outcomeKey,
  type SeasonView,
  type ShownPick,
  type Standing,
} from "@quorumbook/betting-core";
import type { Static } from "typebox";
import { oddsToWire, QUARTERS } from "../../contract/odds.ts";
import { poolField } from "../games/game-answer.ts";
import { timeToWire } from "../../contract/times.ts";
import { hasResults, type Round } from "./rounds.ts";
import type { MarketName, PickAnswer, RoundAnswer, SeasonAnswer } from "./schemas.ts";
import { roundTable, seasonTable, winnersOf } from "./tables.ts";

export const WINNERS_MAX = 20;
/** A member's page shows this many rounds. */
export const FORM_ROUNDS = 10;

export function roundAnswer(book: Book, round: Round): Static<typeof RoundAnswer> {
  const isWon = round.state === "over" && hasResults(book, round);
  return { ...roundHead(round), winners: isWon ? listed(roundTable(book, round)) : [] };
}

export function roundHead({ fixtureIds, startsAt, lastStartsAt, ...fields }: Round) {
  return {
    ...fields,
    startsAt: timeToWire(startsAt),
    lastStartsAt: timeToWire(lastStartsAt),
    matches: fixtureIds.length,
  };
}

export function seasonAnswer(book: Book, season: SeasonView): Static<typeof SeasonAnswer> {
  const winners = season.endedAt === null ? [] : listed(seasonTable(book, season.number));
  return { ...seasonHead(season), winners };
}

export function seasonHead({ number, startedAt, endedAt }: SeasonView) {
  return {
    number,
    startedAt: number === 1 ? null : timeToWire(startedAt),
    endedAt: endedAt === null ? null : timeToWire(endedAt),
  };
}

export function pickAnswer(book: Book, pick: ShownPick): Static<typeof PickAnswer> {
  const { userId, gameId, position, label, odds, grade, single } = pick;
  return {
    userId,
    game: marketName(book.game(gameId) as GameView),
    outcome: outcomeKey(position),
    label,
    ...(odds !== undefined && { odds: oddsToWire(odds) }),
    ...(grade !== undefined && { grade }),
    ...(single !== undefined && { single }),
  };
}

export function marketName(game: GameView): Static<typeof MarketName> {
  const { id, question, fixtureId, type, line, period } = game;
  return {
    id,
    question,
    ...poolField(game),
    ...(fixtureId !== undefined && { fixtureId }),
    ...(type !== undefined && { type }),
    ...(line !== undefined && { line: line / QUARTERS }),
    ...(period !== undefined && { period }),
  };
}

function listed(table: readonly Standing[]): Standing[] {
  return winnersOf(table).slice(0, WINNERS_MAX);
}
