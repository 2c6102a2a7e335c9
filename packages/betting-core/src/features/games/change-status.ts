// Suspends, resumes and closes games: the three changes of status that move no money.

import type { CloseGame, ResumeGame, SuspendGame } from "../../commands.ts";
import type { Outcome } from "../../outcomes.ts";
import { present } from "../../base/present.ts";
import { rejected } from "../../base/rejected.ts";
import type { BookState } from "../../state/book-state.ts";
import { STOP } from "../../state/tables/game-record.ts";
import type { GameStatus } from "../../views.ts";
import { type LiveStatus, reopenGame, stopGame } from "./stops.ts";

type StatusCommand = SuspendGame | ResumeGame | CloseGame;

const TRANSITIONS: Readonly<
  Record<StatusCommand["type"], { readonly from: readonly GameStatus[]; readonly to: LiveStatus }>
> = {
  suspendGame: { from: ["open"], to: "suspended" },
  resumeGame: { from: ["suspended"], to: "open" },
  closeGame: { from: ["open", "suspended"], to: "closed" },
};

/**
 * A game that already has the status is not an error.
 *
 * @param by the `STOP` of the side that asks
 */
export function changeStatus<Type extends StatusCommand["type"]>(
  state: BookState,
  command: StatusCommand & { readonly type: Type },
  by: number = STOP.hand,
): Outcome<Type> {
  const { type, gameId, actor, reason } = command;
  const game = state.games.get(gameId);
  if (game === undefined) return rejected({ code: "game_not_found", gameId });
  const { from, to } = TRANSITIONS[type];
  const { status } = game;
  if (status !== to && !from.includes(status)) return rejected({ code: "wrong_status", gameStatus: status });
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
  if (by === STOP.hand) state.reference = changed ? 1 : 0;
  return { status: "accepted", type, gameId, changed } as Outcome<Type>;
}
