// Voids a game. All stakes go back, and the rest of the escrow goes to the house. O(outcomes).

import { type GameChanged, gameChanged } from "../apply/answers.ts";
import type { KernelDeclaration } from "../apply/declaration.ts";
import { someGame } from "../base/bytes/first-layouts.ts";
import { fieldsOf, optional, publicReason, reason } from "../base/bytes/layout.ts";
import type { GameId } from "../base/units.ts";
import type { Envelope, Explained } from "../base/values.ts";
import { comesBack, moveIn, priceOfMove, stakeOfMove } from "../bets/bet-history.ts";
import type { GameRecord } from "../games/game-record.ts";
import { VOID } from "../games/game-result.ts";
import { cashOutGainOf, standingStakes } from "../games/standing.ts";
import { gameMovement } from "../ledger/house-movement.ts";
import type { KernelState } from "../state.ts";
import { finishDecision, retireGame } from "./game-settlement.ts";
import { explainRulings } from "./rulings.ts";
import { settleBets } from "./settle-bets.ts";

export interface VoidGame extends Envelope, Explained {
  readonly type: "voidGame";
  readonly gameId: GameId;
  readonly reason?: string;
}

export const voidGame: KernelDeclaration<VoidGame, GameChanged> = {
  type: "voidGame",
  since: 1,
  actor: "any",
  body: fieldsOf({ gameId: someGame, reason: optional(reason), publicReason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: ({ bets, departures, games }, row) => {
    const game = games.get(row.gameId ?? 0) as GameRecord;
    let gain = cashOutGainOf(game);
    // The sales counted otherwise when the game was voided.
    for (const record of departures.ofGame(game.text.id).filter(({ late }) => late)) {
      const move = moveIn(record, bets.stake.get(record.bet))!;
      gain += (comesBack(move) ? 1 : -1) * (stakeOfMove(move) - priceOfMove(move));
    }
    return gameMovement("margin", row, game.text.pricing.margin + gain);
  },
  ifArchived: "unchanged",
  subjects: ({ gameId }) => [{ gameId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { gameId } = command;
    const game = state.games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    if (game.status === "settled") return { code: "wrong_status", gameStatus: game.status };
    const type = "voidGame";
    if (game.status === "voided") return 0;
    if (trialAt !== undefined) return 0;

    const before = game.status;
    giveVoid(state, gameId);
    explainRulings(state, [gameId], command.publicReason);
    state.note(type, {
      actor: command.actor,
      gameId,
      ...(command.reason === undefined ? {} : { reason: command.reason }),
      before: { status: before },
      after: { status: "voided" },
    });
    finishDecision(state, game);
    return 1;
  },

  answer: gameChanged,
};

/** Returns all stakes of a game without a result. The caller writes the audit row, and sends `bookChanged`. */
export function giveVoid(state: KernelState, gameId: GameId): void {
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
}
