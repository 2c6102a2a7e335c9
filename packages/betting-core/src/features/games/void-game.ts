// Voids a game. All stakes go back, and the rest of the escrow goes to the house. O(outcomes).

import type { VoidGame } from "../../commands.ts";
import type { Outcome } from "../../outcomes.ts";
import { rejected } from "../../base/rejected.ts";
import { settleBets } from "../../state/settlements/settle-bets.ts";
import type { BookState } from "../../state/book-state.ts";
import { VOID } from "../../state/tables/game-result.ts";
import { retireGame } from "../../state/settlements/game-settlement.ts";
import { standingStakes } from "../../state/payouts/standing.ts";

export function voidGame(state: BookState, command: VoidGame): Outcome<"voidGame"> {
  const { gameId } = command;
  const game = state.games.get(gameId);
  if (game === undefined) return rejected({ code: "game_not_found", gameId });
  if (game.status === "settled") return rejected({ code: "wrong_status", gameStatus: game.status });
  const type = "voidGame";
  if (game.status === "voided") return { status: "accepted", type, gameId, changed: false };

  const before = game.status;
  const voided = state.games.change(gameId, (record) => {
    record.status = "voided";
    record.reason = null;
    record.result = VOID;
    if (record.closedAt < 0) record.closedAt = state.at;
  });
  state.events.push({ type: "gameVoided", gameId, version: voided.version, status: "voided" });
  const refunded = standingStakes(voided);
  settleBets(state, voided, null, VOID, refunded);
  state.counters.house -= refunded;
  retireGame(state, voided);
  state.note(type, {
    actor: command.actor,
    gameId,
    ...(command.reason === undefined ? {} : { reason: command.reason }),
    before: { status: before },
    after: { status: "voided" },
  });
  state.emitBook();
  state.reference = 1;
  return { status: "accepted", type, gameId, changed: true };
}
