// Replaces the result of a game. Old payouts are taken back and new ones made, both as adjustments. This may take a
// balance below zero.

import type { ResettleGame } from "../../commands.ts";
import type { Outcome } from "../../outcomes.ts";
import { rejected } from "../../base/rejected.ts";
import type { BookState } from "../../state/book-state.ts";
import { decisionOf, resultFacts, sameResult } from "../../state/payouts/decision.ts";
import { overridden } from "./overridden.ts";
import {
  giveResult,
  lossBeyondMargin,
  paidUnder,
  previewHashOf,
  settlementOf,
  stalePreview,
} from "../../state/settlements/game-settlement.ts";

export function resettleGame(state: BookState, command: ResettleGame): Outcome<"resettleGame"> {
  const { gameId } = command;
  const game = state.games.get(gameId);
  if (game === undefined) return rejected({ code: "game_not_found", gameId });
  const result = decisionOf(game, command);
  if ("code" in result) return rejected(result);
  const undoesVoid = game.status === "voided" && command.voided === true;
  if (game.status !== "settled" && !undoesVoid)
    return rejected({ code: "wrong_status", gameStatus: game.status });
  const type = "resettleGame";
  const settlement = settlementOf(state, game, result);
  const replaced = game.result;
  if (sameResult(replaced, result))
    return { status: "accepted", type, gameId, changed: false, ...settlement };
  const stale = stalePreview(command.previewHash, previewHashOf(state, game, result));
  if (stale !== undefined) return rejected(stale);

  const reversed = paidUnder(state, game, replaced);
  giveResult(state, game, result, settlement.paid - reversed);
  const excess = state.version === 1 ? 0 : lossBeyondMargin(game, settlement.bookResult);
  state.note(type, {
    actor: command.actor,
    gameId,
    reason: command.reason,
    before: { ...(undoesVoid ? { status: "voided" } : {}), ...resultFacts(replaced), paid: reversed },
    after: { ...resultFacts(result), paid: settlement.paid, ...overridden(excess, excess) },
  });
  state.emitBook();
  state.reference = 1;
  return { status: "accepted", type, gameId, changed: true, ...settlement };
}
