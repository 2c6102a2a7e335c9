// Suspends, resumes and closes games: the three changes of status that move no money.

import { someGame } from "../../base/bytes/first-layouts.ts";
import { fieldsOf, optional, reason } from "../../base/bytes/layout.ts";
import { present } from "../../base/present.ts";
import type { Rejection } from "../../base/rejections.ts";
import type { GameId } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import type { Body, Declaration } from "../../dispatch/declaration.ts";
import type { BookState } from "../../state/book-state.ts";
import { STOP } from "../../state/tables/game-record.ts";
import { type GameChanged, gameChanged } from "../../state/views/answers.ts";
import type { GameStatus } from "../../views.ts";
import { type LiveStatus, reopenGame, stopGame } from "./stops.ts";

export interface SuspendGame extends Envelope {
  readonly type: "suspendGame";
  readonly gameId: GameId;
  /** Shown publicly while the game is suspended. */
  readonly reason?: string;
}

export interface ResumeGame extends Envelope {
  readonly type: "resumeGame";
  readonly gameId: GameId;
  readonly reason?: string;
}

export interface CloseGame extends Envelope {
  readonly type: "closeGame";
  readonly gameId: GameId;
  readonly reason?: string;
}

type StatusCommand = SuspendGame | ResumeGame | CloseGame;

const TRANSITIONS: Readonly<
  Record<StatusCommand["type"], { readonly from: readonly GameStatus[]; readonly to: LiveStatus }>
> = {
  suspendGame: { from: ["open"], to: "suspended" },
  resumeGame: { from: ["suspended"], to: "open" },
  closeGame: { from: ["open", "suspended"], to: "closed" },
};

/** The three commands differ only in their type. */
const SHARED = {
  since: 1,
  actor: "any",
  body: fieldsOf<Body<CloseGame>>({ gameId: someGame, reason: optional(reason) }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ gameId }: StatusCommand) => [{ gameId }],
  decide: (state: BookState, command: StatusCommand) => changeStatus(state, command, STOP.hand),
  answer: gameChanged,
} as const;

export const suspendGame: Declaration<SuspendGame, GameChanged> = { type: "suspendGame", ...SHARED };
export const resumeGame: Declaration<ResumeGame, GameChanged> = { type: "resumeGame", ...SHARED };
export const closeGame: Declaration<CloseGame, GameChanged> = { type: "closeGame", ...SHARED };

/**
 * A game that already has the status is not an error.
 *
 * @param by the `STOP` of the side that asks
 * @returns a refusal, 1 if the status changed, or 0
 */
export function changeStatus(state: BookState, command: StatusCommand, by: number): Rejection | number {
  const { type, gameId, actor, reason } = command;
  const game = state.games.get(gameId);
  if (game === undefined) return { code: "game_not_found", gameId };
  const { from, to } = TRANSITIONS[type];
  const { status } = game;
  if (status !== to && !from.includes(status)) return { code: "wrong_status", gameStatus: status };
  const changed = to === "open" ? reopenGame(state, game, by) : stopGame(state, game, to, by, reason);
  if (changed) {
    state.note(type, {
      actor,
      gameId,
      ...present("reason", reason),
      before: { status },
      after: { status: to },
    });
  }
  return changed ? 1 : 0;
}
