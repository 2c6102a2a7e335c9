// Settles a closed game. Each winning bet is paid once, and the rest of the escrow goes to the house.

import type { SettleGame } from "../../commands.ts";
import type { Outcome } from "../../outcomes.ts";
import { rejected } from "../../base/rejected.ts";
import type { BookState } from "../../state/book-state.ts";
import { decisionOf, resultFacts, resultOf, sameResult } from "../../state/payouts/decision.ts";
import {
  giveResult,
  previewHashOf,
  settlementOf,
  stalePreview,
} from "../../state/settlements/game-settlement.ts";

export function settleGame(state: BookState, command: SettleGame): Outcome<"settleGame"> {
  const { gameId } = command;
  const game = state.games.get(gameId);
  if (game === undefined) return rejected({ code: "game_not_found", gameId });
  const result = decisionOf(game, command);
  if ("code" in result) return rejected(result);
  const type = "settleGame";
  if (game.status === "settled") {
    if (!sameResult(game.result, result)) {
      return rejected({ code: "already_settled", ...resultOf(state, game) });
    }
    return { status: "accepted", type, gameId, changed: false, ...settlementOf(state, game, result) };
  }
  if (game.status !== "closed") return rejected({ code: "wrong_status", gameStatus: game.status });
  const stale = stalePreview(command.previewHash, previewHashOf(state, game, result));
  if (stale !== undefined) return rejected(stale);

  const settlement = settlementOf(state, game, result);
  const { paid } = settlement;
  giveResult(state, game, result, paid);
  state.note(type, {
    actor: command.actor,
    gameId,
    before: { status: "closed" },
    after: { status: "settled", ...resultFacts(result), paid },
  });
  state.emitBook();
  state.reference = 1;
  return { status: "accepted", type, gameId, changed: true, ...settlement };
}
