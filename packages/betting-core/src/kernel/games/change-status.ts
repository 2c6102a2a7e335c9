// Suspends, resumes and closes games: the three changes of status that move no money.

import { gameChanged, type GameChanged } from "../apply/answers.ts";
import type { Body, KernelDeclaration } from "../apply/declaration.ts";
import { someGame } from "../base/bytes/first-layouts.ts";
import { added, fieldsOf, flag, optional, reason } from "../base/bytes/layout.ts";
import { firstAnswer } from "../base/first-answer.ts";
import { present } from "../base/present.ts";
import type { Rejection } from "../base/rejections.ts";
import type { GameId } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";
import type { KernelState } from "../state.ts";
import type { GameStatus } from "../views.ts";
import { type GameRecord, STOP } from "./game-record.ts";
import { type LiveStatus, moveStatus, stopGame } from "./stops.ts";
import { SINCE } from "../base/versions.ts";
import { type Part, partOf } from "../keys/parts.ts";

/** A command that a feed may send. */
export interface FromFeed {
  /** An API key sent the command. A fixture that a person has taken over refuses such commands. */
  readonly byKey?: boolean;
}

export interface SuspendGame extends Envelope, FromFeed {
  readonly type: "suspendGame";
  readonly gameId: GameId;
  /** Everybody sees this reason while the game is suspended. */
  readonly reason?: string;
}

export interface ResumeGame extends Envelope, FromFeed {
  readonly type: "resumeGame";
  readonly gameId: GameId;
  readonly reason?: string;
  /** Opens a market although its prices are out of date. */
  readonly keepPrices?: boolean;
  /** Ends only the stop that a restore has added; from version 10 on. */
  readonly afterRestore?: boolean;
}

export interface CloseGame extends Envelope, Part, FromFeed {
  readonly type: "closeGame";
  readonly gameId: GameId;
  readonly reason?: string;
}

export type StatusCommand = SuspendGame | ResumeGame | CloseGame;

const TRANSITIONS: Readonly<
  Record<StatusCommand["type"], { readonly from: readonly GameStatus[]; readonly to: LiveStatus }>
> = {
  suspendGame: { from: ["open"], to: "suspended" },
  resumeGame: { from: ["suspended"], to: "open" },
  closeGame: { from: ["open", "suspended"], to: "closed" },
};

const FIELDS = { gameId: someGame, reason: optional(reason), byKey: added(3, flag) };

/** What the three commands have in common. */
const SHARED = {
  since: 1,
  actor: "any",
  body: fieldsOf<Omit<Body<CloseGame>, "partOf">>(FIELDS),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  ifArchived: "unchanged",
  subjects: ({ gameId }: StatusCommand) => [{ gameId }],
  decide: (state: KernelState, command: StatusCommand) => changeStatus(state, command, STOP.hand),
  answer: gameChanged,
} as const;

export const suspendGame: KernelDeclaration<SuspendGame, GameChanged> = { type: "suspendGame", ...SHARED };
export const resumeGame: KernelDeclaration<ResumeGame, GameChanged> = {
  type: "resumeGame",
  ...SHARED,
  body: fieldsOf({ ...FIELDS, keepPrices: added(3, flag), afterRestore: added(SINCE.stops, flag) }),
  hasTrial: true,
  decide(state, command, trialAt) {
    if (trialAt === undefined) return SHARED.decide(state, command);
    // A feature's hook checks and changes in one step, so a trial knows only the status.
    const game = state.games.get(command.gameId);
    if (game === undefined) return { code: "game_not_found", gameId: command.gameId };
    return game.status === "open" || game.status === "suspended" ? 0 : wrongStatus(game);
  },
};
export const closeGame: KernelDeclaration<CloseGame, GameChanged> = {
  type: "closeGame",
  ...SHARED,
  body: fieldsOf({ ...FIELDS, partOf }),
};

/**
 * Changes the status. It is no error if the game has that status already.
 *
 * @param by the `STOP` of the side that asks
 * @returns a refusal, 1 if the status changed, or 0
 */
export function changeStatus(state: KernelState, command: StatusCommand, by: number): Rejection | number {
  const { type, gameId, actor, reason } = command;
  const game = state.games.get(gameId);
  if (game === undefined) return { code: "game_not_found", gameId };
  const { from, to } = TRANSITIONS[type];
  const { status } = game;
  const keeps = type === "resumeGame" && command.keepPrices === true;
  const changed =
    firstAnswer(state.hooks.changeStatus, (hook) => hook(state, game, command)) ??
    (status === to || from.includes(status) ? moveTo(state, game, to, by, reason) : wrongStatus(game));
  if (typeof changed !== "boolean") return changed;
  if (changed) {
    state.note(type, {
      actor,
      gameId,
      ...present("reason", reason),
      before: { status },
      after: { status: to, ...(keeps && { keepPrices: "true" }) },
    });
  }
  return changed ? 1 : 0;
}

/** @returns whether anything changed */
function moveTo(state: KernelState, game: GameRecord, to: LiveStatus, by: number, reason?: string): boolean {
  if (to !== "open") return stopGame(state, game, to, by, reason, "staff");
  if (game.status === "open") return false;
  moveStatus(state, game, "open", STOP.none);
  return true;
}

export function wrongStatus({ status }: GameRecord): Rejection {
  return { code: "wrong_status", gameStatus: status };
}
