// Replaces the result of a game. Old payouts are taken back and new ones made, both as adjustments. This may take a
// balance below zero.

import { fieldsOf, flag, optional, publicReason, reason, word } from "../../base/bytes/layout.ts";
import type { GameId } from "../../base/units.ts";
import type { Envelope, Explained, Verdict } from "../../base/values.ts";
import { SINCE } from "../../base/versions.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import { decisionOf, resultFacts, sameResult } from "../../state/payouts/decision.ts";
import {
  giveResult,
  lossBeyondMargin,
  paidUnder,
  previewHashOf,
  settlementOf,
  stalePreview,
} from "../../state/settlements/game-settlement.ts";
import { explainRulings } from "../../state/settlements/rulings.ts";
import { gameMovement, numberOf } from "../../state/views/house-movement.ts";
import { overridden } from "./overridden.ts";
import { type GameSettled, gameSettled, verdictRefusal, withVerdict } from "./verdicts.ts";

/** Replaces the result of a settled game. */
export type ResettleGame = Envelope &
  Explained &
  Verdict & {
    readonly type: "resettleGame";
    readonly gameId: GameId;
    readonly reason: string;
    /** Also settles a game that was voided. */
    readonly voided?: boolean;
    /** The hash that `previewResult` gave. The command is refused if the preview is out of date. */
    readonly previewHash?: string;
  };

export const resettleGame: Declaration<ResettleGame, GameSettled> = {
  type: "resettleGame",
  since: 1,
  actor: "any",
  body: withVerdict(
    fieldsOf<Pick<ResettleGame, "reason">>({ reason }),
    fieldsOf<Pick<ResettleGame, "voided" | "previewHash" | "publicReason">>({
      voided: optional(flag),
      previewHash: optional(word),
      publicReason,
    }),
    ({ voided, previewHash }) => (voided ?? previewHash) !== undefined,
  ),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: (_state, row) =>
    gameMovement("adjustment", row, numberOf(row.before, "paid") - numberOf(row.after, "paid")),
  ifArchived: "own",
  subjects: ({ gameId }) => [{ gameId }],

  decide(state, command) {
    if (state.draws.get(command.gameId) !== undefined) return { code: "drawn_game" };
    const { gameId } = command;
    const game = state.games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    const result = decisionOf(game, command);
    if ("code" in result) return result;
    const undoesVoid = game.status === "voided" && command.voided === true;
    if (game.status !== "settled" && !undoesVoid) return { code: "wrong_status", gameStatus: game.status };
    const type = "resettleGame";
    const settlement = settlementOf(state, game, result);
    const replaced = game.result;
    if (sameResult(replaced, result))
      return { reference: 0, first: { gameId, changed: false, ...settlement } };
    const stale = stalePreview(command.previewHash, () => previewHashOf(state, game, result));
    if (stale !== undefined) return stale;

    const reversed = paidUnder(state, game, replaced);
    giveResult(state, game, result, settlement.paid - reversed);
    explainRulings(state, [gameId], command.publicReason);
    const excess =
      state.version < SINCE.checkedCorrections ? 0 : lossBeyondMargin(game, settlement.bookResult);
    state.note(type, {
      actor: command.actor,
      gameId,
      reason: command.reason,
      before: { ...(undoesVoid ? { status: "voided" } : {}), ...resultFacts(replaced), paid: reversed },
      after: { ...resultFacts(result), paid: settlement.paid, ...overridden(excess, excess) },
    });
    state.emitBook();
    return { reference: 1, first: { gameId, changed: true, ...settlement } };
  },

  answer: gameSettled,
  refusal: verdictRefusal,
};
