// A draw as queries show it: all that `verifyDraw` needs, and the deadline.

import type { BookState } from "../../all-features/book-state.ts";
import { type GameId, type OutcomeKey, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import { gameView } from "../fixtures/game-view.ts";
import type { DrawClaim } from "./verify-draw.ts";
import { weightsOf } from "./weights.ts";

export function drawView(state: BookState, gameId: GameId): DrawView | undefined {
  const draw = state.draws.get(gameId);
  const game = state.games.get(gameId);
  if (draw === undefined || game === undefined) return undefined;
  const { commitments, seeds, closing, revealBy } = draw;
  const { winner } = gameView(state, game);
  return {
    gameId,
    commitments,
    revealBy: trusted<UnixMillis>(revealBy),
    seeds,
    weights: weightsOf(game.text),
    closing,
    ...(winner === undefined ? {} : { winner }),
  };
}

/** A draw in its public values, as `verifyDraw` takes them. Binary ones are in hexadecimal digits. */
export interface DrawView extends DrawClaim {
  readonly revealBy: UnixMillis;
  /** The winner is set once the result is drawn. */
  readonly winner?: OutcomeKey;
}
