// Reads one game for an answer.

import { gameId } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import type { Services } from "../../services.ts";
import { gameAnswer } from "./game-answer.ts";
import type { GameAnswer } from "./schemas.ts";

/**
 * The game as this replica has it.
 *
 * @throws ProblemError `game_not_found`
 */
export function gameNow({ machine }: Services, id: number): GameAnswer {
  const game = machine.book.game(gameId(id));
  if (game === undefined) throw gameNotFound(id);
  return gameAnswer(game);
}

export function gameNotFound(id: number): ProblemError {
  return new ProblemError({
    code: "game_not_found",
    detail: `There is no game ${id}.`,
    facts: { gameId: id },
  });
}
