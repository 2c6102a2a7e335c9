// Opens a game: prices it, and escrows from the house the most that it may lose on it.

import type { KernelDeclaration } from "../apply/declaration.ts";
import { firstAnswer } from "../base/first-answer.ts";
import { present } from "../base/present.ts";
import { type FieldFault, invalid } from "../base/rejected.ts";
import type { Rejection } from "../base/rejections.ts";
import {
  type GameId,
  OUTCOMES_MAX,
  OUTCOMES_MIN,
  ROWS_MAX,
  trusted,
  type UnixMillis,
} from "../base/units.ts";
import type { Category, Draw, Envelope, Pricing } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import { rulesOf } from "../house/rules.ts";
import { gameMovement, numberOf } from "../ledger/house-movement.ts";
import { strategyNamed } from "../pricing/strategies.ts";
import type { KernelState } from "../state.ts";
import { gameLayout } from "./game-layout.ts";
import { gamePricing } from "./game-pricing.ts";
import { emptyGame, type GameRecord, type GameText, NONE, STOP } from "./game-record.ts";
import { freeMoneyOf } from "./margin.ts";
import { type MarketKind, type MarketType, ONE_WINNER } from "./market-kind.ts";
import { quote } from "./quote.ts";
import { hasPassed } from "./stops.ts";

/** A game that has passed all tests. */
export interface NewGame
  extends Pick<
    GameText,
    "question" | "category" | "labels" | "pricing" | "startsAt" | "closesAt" | "isQuestion"
  > {
  readonly kind: MarketKind | null;
  /** How many outcomes win. */
  readonly places: number;
  /** The id of the game's fixture, or 0 if it has none. */
  readonly fixture: number;
}

export interface CreateGame extends Envelope {
  readonly type: "createGame";
  /** 1–200 characters of text. */
  readonly question: string;
  readonly category: Category;
  /** Labels of 2–32 outcomes, each 1–200 characters of text. */
  readonly outcomes: readonly string[];
  readonly startsAt?: UnixMillis;
  /** The game takes no bets from this time on, and the leader's next tick closes it. */
  readonly closesAt?: UnixMillis;
  /** At version 2 the rules fill in what it leaves out, and `odds` make the game `quoted`. */
  readonly pricing: Partial<Pricing>;
  /** The type can only be `outright`, because the others need a fixture. */
  readonly marketType?: MarketType;
  /** The places of an outright, in quarters like all lines: 12 for three. */
  readonly line?: number;
  /** A virtual game can have its result drawn. Without this field, an admin settles the game. */
  readonly draw?: Draw;
  /**
   * Opens the game with the rules of a question, from version 9 on. A call-off then undoes its cash-outs, it can be settled
   * by shares, and under `lmsr` it has positions. One entry may then move all its bets, which suits a library, but not a server.
   */
  readonly isQuestion?: boolean;
  /** The caller's own id for the game, which no other game may have; from version 10 on. */
  readonly ref?: string;
  /** Lists and the leaderboard can be limited to the games and fixtures with this name; from version 10 on. */
  readonly competition?: string;
}

export const createGame: KernelDeclaration<CreateGame, { readonly gameId: GameId }> = {
  type: "createGame",
  since: 1,
  actor: "any",
  body: gameLayout,
  // The retry of a call from before the book's upgrade is the same request.
  request: ({ isQuestion: _rules, ...asked }) => asked,
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: (_state, row) => gameMovement("margin", row, 0 - numberOf(row.after, "margin")),
  subjects: "book",

  hasTrial: true,
  decide(state, command, trialAt) {
    const planned = planGame(state, command);
    if ("path" in planned) return invalid(planned.path, planned.message);
    const { margin } = planned.pricing;
    const house = freeMoneyOf(state);
    if (house < margin) return { code: "house_underfunded", house, margin };
    if (trialAt !== undefined) return 0;

    const gameId = trusted<GameId>(openGame(state, planned).text.id);
    for (const hook of state.hooks.gameOpened) hook(state, gameId, command);
    state.note("createGame", { actor: command.actor, gameId, after: { status: "open", margin } });
    state.emitBook();
    return gameId;
  },

  answer: (_state, _command, { reference }) => ({ gameId: trusted(reference) }),

  refusal: (state, command, code) =>
    code === "house_underfunded" ? underfunded(state, [command]) : undefined,
};

/** The refusal of games whose margins the house cannot pay. */
export function underfunded(state: KernelState, games: readonly Pick<CreateGame, "pricing">[]): Rejection {
  const margin = games.reduce(
    (sum, { pricing }) => sum + (pricing.margin ?? rulesOf(state).pricing.margin),
    0,
  );
  return { code: "house_underfunded", house: freeMoneyOf(state), margin: trusted(margin) };
}

/** Adds the game and escrows its margin. The caller writes the audit row and emits `bookChanged`. */
export function openGame(state: KernelState, planned: NewGame): GameRecord {
  const { games, counters } = state;
  const { question, category, labels, pricing, startsAt, closesAt, kind, places, fixture } = planned;
  const virtual = strategyNamed(pricing.strategy).open(pricing, labels.length);
  const isQuoted = pricing.strategy === "quoted";
  const isExactPool = state.version >= SINCE.exactPools && pricing.strategy === "tote" && pricing.tick === 1;
  const paysPositions =
    state.version >= SINCE.wholePositions && planned.isQuestion && pricing.strategy === "lmsr";
  const text: GameText = {
    id: games.count + 1,
    question,
    category,
    labels,
    pricing,
    virtual,
    totalVirtual: isQuoted ? 0 : virtual.reduce((sum, stake) => sum + stake, 0),
    startsAt,
    closesAt,
    createdAt: state.at,
    createdIndex: state.index,
    ...present("isQuestion", planned.isQuestion),
    ...(isExactPool && { isExactPool }),
    ...(paysPositions && { paysPositions }),
  };
  const game = emptyGame(text, games.generation);
  if (isQuoted) quote(state, game, virtual);
  if (isQuoted || kind !== null) {
    game.trading = {
      fixture,
      kind,
      places,
      stop: STOP.none,
      stoppedIndex: 0,
      byFacts: false,
      priceVersion: isQuoted ? 1 : 0,
      validUntil: NONE,
    };
  }
  games.add(game);
  counters.house -= pricing.margin;
  counters.escrow += pricing.margin;
  counters.openGames++;
  state.events.push({ type: "gameCreated", gameId: trusted(text.id), version: 1 });
  return game;
}

/** The first text that a list has twice. */
export function repeatedIn(texts: readonly string[]): string | undefined {
  return texts.find((text, place) => texts.indexOf(text) < place);
}

export function planGame(state: KernelState, command: CreateGame): NewGame | FieldFault {
  const { question, category, outcomes, startsAt = NONE, closesAt = NONE, isQuestion } = command;
  if (outcomes.length < OUTCOMES_MIN || outcomes.length > OUTCOMES_MAX) {
    return invalid("outcomes", `must be ${OUTCOMES_MIN} to ${OUTCOMES_MAX}`);
  }
  const twice = state.version < SINCE.distinctOutcomes ? undefined : repeatedIn(outcomes);
  if (twice !== undefined) return invalid("outcomes", `must all differ, but "${twice}" is there twice`);
  if (isQuestion && (command.draw ?? command.marketType) !== undefined)
    return invalid("isQuestion", "must be left out of a game with a draw or a market type");
  const form = firstAnswer(state.hooks.formOfGame, (hook) => hook(state, command)) ?? ONE_WINNER;
  if ("path" in form) return form;
  const pricing = gamePricing(state, command.pricing, outcomes.length, form);
  if ("path" in pricing) return pricing;
  if (hasPassed(closesAt, state.at)) return invalid("closesAt", "has passed");
  const fault = firstAnswer(state.hooks.refuseGame, (hook) => hook(state, command, pricing));
  if (fault !== undefined) return fault;
  if (state.games.count >= ROWS_MAX) return invalid("gameId", "the book is full");
  const { kind, places } = form;
  const text = { question, category, labels: [...outcomes], pricing, startsAt, closesAt };
  return { ...text, ...(isQuestion && { isQuestion }), kind, places, fixture: 0 };
}
