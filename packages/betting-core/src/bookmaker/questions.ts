// Questions of `Bookmaker`: games without a fixture. The client's `RemoteBookmaker` gives them the same terms.

import type { CommandOf } from "../all-features/commands.ts";
import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { chancesIn, gameAsPriced } from "../features/questions/chances.ts";
import { isRecord, shown } from "../kernel/base/arguments.ts";
import { present } from "../kernel/base/present.ts";
import {
  type GameId,
  type MinorUnits,
  ODDS_SCALE,
  type OutcomeKey,
  outcomeKey,
  OUTCOMES_MAX,
  OUTCOMES_MIN,
  SYSTEM,
  trusted,
  type UnixMillis,
} from "../kernel/base/units.ts";
import { SINCE } from "../kernel/base/versions.ts";
import type { GameRecord } from "../kernel/games/game-record.ts";
import { pricesOf } from "../kernel/games/market-prices.ts";
import { partOf } from "../kernel/settlement/grade.ts";
import type { GameView } from "../kernel/views.ts";
import { DEPTHS } from "../markets/moving-pricing.ts";
import { questionPricing } from "../markets/question-pricing.ts";
import { isRetry } from "../queries/use-of-key.ts";
import { priorOf, readChances } from "./chances.ts";
import { checkOdds, isSame, quoted } from "./matches.ts";
import type { Question, QuestionOffer } from "./question-values.ts";
import { Refusal } from "./refusal.ts";
import { dateOf, moment, NO_START } from "./times.ts";

import * as read from "./readers.ts";

const TEXT_MAX = 200;
/** Releases up to 0.8.0 opened a pool with this, and their idempotency keys have a hash of it. */
const OLDER_POOL_VIRTUAL_STAKE = /* @__PURE__ */ trusted<MinorUnits>(1000);

/** Whether an argument names a question rather than a match. */
export function namesQuestion(order: unknown): order is { readonly question: unknown } {
  return isRecord(order) && "question" in order;
}

export function askCommand(book: Book, offer: QuestionOffer): CommandOf<"createGame" | "fundQuestion"> {
  const given = read.argumentOf("ask", offer, {
    text: readText,
    answers: read.list(readText, 'a list, such as ["Yes", "No"]'),
    odds: (value = "pool", name) =>
      value === "pool" || value === "moving"
        ? value
        : read.list(read.decimalOdds, '"pool", "moving", or a list of decimal odds')(value, name),
    depth: read.optional(read.oneOf(DEPTHS)),
    chances: read.optional(readChances),
    closesAt: read.optional(moment),
    key: read.key,
    creator: read.optional(read.customer),
    subsidyCents: read.optional(read.cents),
  });
  const { text, answers, odds, depth, chances, closesAt, key, creator, subsidyCents } = given;
  if (answers.length < OUTCOMES_MIN || answers.length > OUTCOMES_MAX)
    throw new RangeError(`ask: give ${OUTCOMES_MIN} to ${OUTCOMES_MAX} answers, not ${answers.length}.`);
  const twice = answers.find((answer, at) => answers.findIndex((other) => isSame(answer, other)) < at);
  if (twice !== undefined)
    throw new RangeError(`ask: the answers must differ, but "${twice}" is there twice.`);
  if (depth !== undefined && odds !== "moving")
    throw new RangeError('ask: depth is for moving odds. Give odds: "moving" too.');
  if (chances !== undefined && odds !== "moving")
    throw new RangeError('ask: chances are for moving odds. Give odds: "moving" too.');
  if (typeof odds !== "string") checkOdds(odds, answers, 1, "ask: ");
  const asked = {
    ...present("key", key),
    question: text,
    outcomes: answers,
    ...(closesAt !== undefined && { closesAt: trusted<UnixMillis>(closesAt) }),
  };
  const prior = present("prior", chances && priorOf(chances, answers));
  if ((creator ?? subsidyCents) !== undefined) {
    if (creator === undefined || subsidyCents === undefined)
      throw new TypeError("ask: give both creator and subsidyCents, or neither.");
    if (odds !== "moving")
      throw new RangeError('ask: a subsidy is for moving odds. Give odds: "moving" too.');
    if (depth !== undefined) throw new RangeError("ask: subsidyCents sets the depth, so leave depth out.");
    return { type: "fundQuestion", actor: creator, ...asked, subsidy: subsidyCents, ...prior };
  }
  const { margin, marginMax = margin } = book.rules().pricing;
  const command: CommandOf<"createGame"> = {
    type: "createGame",
    actor: SYSTEM,
    ...asked,
    category: "real",
    ...(book.version >= SINCE.predictionMarkets && { isQuestion: true }),
    pricing: {
      ...questionPricing({ odds, depth }, answers.length, marginMax),
      ...(odds === "pool" && { commissionBp: 0 }),
      ...prior,
    },
  };
  if (odds !== "pool") return command;
  const older = { ...command, pricing: { ...command.pricing, virtualStake: OLDER_POOL_VIRTUAL_STAKE } };
  return isRetry(book, older) ? older : command;
}

export function questionIdOf(gameId: GameId): string {
  return `question-${gameId}`;
}

function findRecord(book: Book, id: string): GameRecord | undefined {
  const digits = /^question-([1-9]\d{0,8})$/.exec(id)?.[1];
  const game = digits === undefined ? undefined : stateOf.get(book)!.games.get(Number(digits));
  return (game?.trading?.fixture ?? 0) === 0 ? game : undefined;
}

export function findGame(book: Book, id: string): GameView | undefined {
  const game = findRecord(book, id);
  return game && book.game(trusted(game.text.id));
}

/** @throws Refusal if there is no such question */
export function gameNamed(book: Book, id: string): GameView {
  return book.game(trusted(recordNamed(book, id).text.id))!;
}

/** Like `gameNamed`, without the cost of pricing the answers. */
export function recordNamed(book: Book, id: string): GameRecord {
  const game = findRecord(book, id);
  if (game !== undefined) return game;
  throw new Refusal(
    { code: "game_not_found", gameId: trusted(0) },
    `There is no question ${shown(id)}. Give the id that ask returned.`,
  );
}

/** Reads an argument that names only a question. */
export function gameIn(book: Book, method: string, order: object): GameView {
  return gameNamed(book, read.argumentOf(method, order, { question: read.id }).question);
}

export function questionOf(book: Book, game: GameView, now: number): Question {
  const state = stateOf.get(book)!;
  const { strategy } = game.pricing;
  const moving = strategy === "lmsr" ? gameAsPriced(state, state.games.get(game.id)!) : undefined;
  const chances = moving && chancesIn(moving);
  const odds = moving ? pricesOf(moving).odds : game.outcomes.map((outcome) => outcome.odds ?? 0);
  const subsidy = state.subsidies.get(game.id);
  const { status, closesAt, winners = [game.winner] } = game;
  const takesBets = status === "open" && now < (closesAt ?? NO_START);
  return {
    id: questionIdOf(game.id),
    text: game.question,
    status: status === "settled" ? status : status === "voided" ? "calledOff" : takesBets ? "open" : "closed",
    ...(game.push && { isRefunded: true }),
    closesAt: closesAt === undefined ? null : dateOf(closesAt),
    ...(subsidy && {
      creator: state.accounts.nameOf(subsidy.account),
      subsidyCents: subsidy.amount,
      ...present("returnedCents", subsidy.end?.returned),
    }),
    answers: game.outcomes.map(({ key, label, staked }, position) => ({
      pick: label,
      odds: odds[position] === 0 || strategy === "tote" ? null : odds[position]! / ODDS_SCALE,
      ...present("chance", chances?.[position]),
      stakedCents: staked,
      hasWon: winners.includes(key),
      ...present("share", shareOf(game.grades?.[position])),
    })),
  };
}

function shareOf(grade: string | undefined): number | undefined {
  const part = grade === undefined ? undefined : partOf(grade);
  return part && part[0] / part[1];
}

export function answerNamed({ text: { question, labels } }: GameRecord, pick: string): OutcomeKey {
  // A game that `ask` did not make may have answers that differ only in case.
  const position = labels.includes(pick)
    ? labels.indexOf(pick)
    : labels.findIndex((label) => isSame(label, pick));
  if (position >= 0) return outcomeKey(position);
  throw new Refusal(
    { code: "unknown_outcome", outcome: pick },
    `"${question}" has no answer "${pick}". It has ${quoted(labels)}.`,
  );
}

export function readText(value: unknown, name: string): string {
  return read.text(value, name, TEXT_MAX);
}
