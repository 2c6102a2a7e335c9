// The calls that open, close and settle matches and questions.

import type { Command } from "../../all-features/commands.ts";
import type { Book } from "../../book.ts";
import type { FixtureView } from "../../features/matches/views.ts";
import { present } from "../../kernel/base/present.ts";
import type { Facts } from "../../kernel/base/refusal-details.ts";
import { isRefusal } from "../../kernel/base/rejected.ts";
import { type GameId, SYSTEM, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { GameView } from "../../kernel/views.ts";
import { finalFacts, namedWinner } from "../match-facts.ts";
import { fixtureNamed, matchOf, offerCommand } from "../matches.ts";
import { payoutsOn } from "../payouts.ts";
import type { DetailedResult, Match, MatchOffer, SettledMatch } from "../plain-values.ts";
import type { Context, Plan } from "../plan.ts";
import type { Question, QuestionOffer, QuestionResult, SettledQuestion } from "../question-values.ts";
import { askCommand, gameIn, gameNamed, namesQuestion, questionOf, recordNamed } from "../questions.ts";
import { Refusal } from "../refusal.ts";
import { moment, NO_START } from "../times.ts";
import { readAnswers, verdictOf } from "../verdicts.ts";
import { checkVerdict, CORRECTION, type Correction, hasVerdict, reasonForFacts } from "./corrections.ts";

import * as read from "../readers.ts";

export function offerMatch({ book, clock }: Context, offer: MatchOffer): Plan<Match> {
  const { ref, command } = offerCommand(book, offer, clock);
  return onMatch(ref, command === undefined ? [] : [command]);
}

export function ask(before: Context, offer: QuestionOffer): Plan<Question, "createGame" | "fundQuestion"> {
  return {
    commands: [askCommand(before.book, offer)],
    result: ({ book, now }, { gameId }) => questionOf(book, book.game(gameId)!, now),
  };
}

export function closeBetting({ book }: Context, order: object): Plan<Match | Question> {
  if (namesQuestion(order)) {
    const game = gameIn(book, "closeBetting", order);
    return onQuestion(game.id, closeCommands(game));
  }
  const { match } = read.argumentOf("closeBetting", order, { match: read.id });
  return { ...onMatch(match, []), starts: fixtureNamed(book, match).startsAt > book.at ? match : undefined };
}

export function extendBetting({ book }: Context, order: object): Plan<Question> {
  const { question, closesAt } = read.argumentOf("extendBetting", order, {
    question: read.id,
    closesAt: (value, name) => (value === null ? undefined : trusted<UnixMillis>(moment(value, name))),
  });
  const gameId = gameNamed(book, question).id;
  return onQuestion(gameId, [
    {
      type: "rescheduleGame",
      actor: SYSTEM,
      gameId,
      ...present("closesAt", closesAt),
      reason: "Betting was extended",
    },
  ]);
}

export function settle(
  { book }: Context,
  result: DetailedResult | QuestionResult,
): Plan<SettledMatch | SettledQuestion> {
  if (namesQuestion(result)) return settleQuestion(book, result);
  const { match, reason, undoCorrection, ...told } = read.argumentOf("settle", result, {
    match: read.id,
    score: (value, name) =>
      (result.winner ?? result.sets) === undefined
        ? read.score(value, name)
        : read.optional(read.score)(value, name),
    halfTime: read.optional(read.score),
    scoreAfterOvertime: read.optional(read.score),
    sets: read.optional(read.score),
    winner: read.optional(read.text),
    ...CORRECTION,
  });
  const fixture = fixtureNamed(book, match);
  return withPayouts(
    record(book, fixture, finalFacts(fixture, told), { reason, undoCorrection }),
    (after) => fixtureNamed(after, match).gameIds,
  );
}

export function callOff({ book }: Context, order: object): Plan<Match | Question> {
  if (namesQuestion(order)) {
    const given = read.argumentOf("callOff", order, { question: read.id, ...CORRECTION });
    const { question, reason } = given;
    const [{ id: gameId, status }, stored] = [gameNamed(book, question), recordNamed(book, question)];
    if (reason !== undefined && hasVerdict(stored, { push: true })) return onQuestion(gameId, []);
    checkVerdict(stored, { push: true }, given);
    return onQuestion(gameId, [
      status === "settled" && reason !== undefined
        ? { type: "resettleGame", actor: SYSTEM, gameId, push: true, reason }
        : { type: "voidGame", actor: SYSTEM, gameId, ...present("reason", reason) },
    ]);
  }
  const readers = { match: read.id, winner: read.optional(read.text), ...CORRECTION };
  const { match, winner, ...correction } = read.argumentOf("callOff", order, readers);
  const fixture = fixtureNamed(book, match);
  return record(
    book,
    fixture,
    { state: "abandoned", ...namedWinner("callOff", fixture, winner) },
    correction,
  );
}

function settleQuestion(book: Book, result: QuestionResult): Plan<SettledQuestion> {
  const given = read.argumentOf("settle", result, { question: read.id, answer: readAnswers, ...CORRECTION });
  const { question, answer, reason } = given;
  const [game, stored] = [gameNamed(book, question), recordNamed(book, question)];
  const verdict = { actor: SYSTEM, gameId: game.id, ...verdictOf(stored, answer) };
  // A command for the present result could undo a correction that overtakes it.
  if (reason !== undefined && hasVerdict(stored, verdict))
    return withPayouts(onQuestion(game.id, []), () => [game.id]);
  checkVerdict(stored, verdict, given);
  const voided = game.status === "voided";
  const commands: Command[] =
    reason !== undefined && (voided || game.status === "settled")
      ? [{ type: "resettleGame", ...verdict, reason, voided }]
      : [...closeCommands(game), { type: "settleGame", ...verdict }];
  return withPayouts(onQuestion(game.id, commands), () => [game.id]);
}

function record(book: Book, fixture: FixtureView, facts: Facts, correction: Correction): Plan<Match> {
  const { id, ref, startsAt } = fixture;
  const reason = reasonForFacts(fixture, facts, correction);
  const plan = onMatch(ref, [
    { type: "recordFacts", actor: SYSTEM, fixtureId: id, facts, ...present("reason", reason) },
  ]);
  if (startsAt !== NO_START) return plan;
  // A result that is refused must leave the match open.
  const preview = book.previewFacts(id, facts, startsAt);
  if (isRefusal(preview)) throw new Refusal(preview);
  return { ...plan, starts: ref };
}

function closeCommands({ id: gameId, status }: GameView): Command[] {
  return status === "open" || status === "suspended" ? [{ type: "closeGame", actor: SYSTEM, gameId }] : [];
}

function onMatch(ref: string, commands: readonly Command[]): Plan<Match> {
  return { commands, dependsOn: ref, result: ({ book, now }) => matchOf(book, fixtureNamed(book, ref), now) };
}

function onQuestion(gameId: GameId, commands: readonly Command[]): Plan<Question> {
  return {
    commands,
    dependsOn: gameId,
    result: ({ book, now }) => questionOf(book, book.game(gameId)!, now),
  };
}

function withPayouts<Result>(
  plan: Omit<Plan<Result>, "onKeyConflict">,
  gamesIn: (book: Book) => readonly GameId[],
): Plan<Result & Pick<SettledMatch, "payouts">> {
  return {
    ...plan,
    result: (after, outcome) => ({
      ...plan.result(after, outcome),
      payouts: payoutsOn(after.book, gamesIn(after.book)),
    }),
  };
}
