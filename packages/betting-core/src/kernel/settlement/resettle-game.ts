// Replaces the result of a game. Old payouts are taken back and new ones made, both as adjustments. This may take a
// balance below zero.

import type { KernelDeclaration } from "../apply/declaration.ts";
import { fieldsOf, flag, optional, publicReason, reason, word } from "../base/bytes/layout.ts";
import type { GameId } from "../base/units.ts";
import type { Envelope, Explained, Verdict } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import { gameMovement, numberOf } from "../ledger/house-movement.ts";
import { decisionOf, resultFacts, sameResult } from "./decision.ts";
import {
  finishDecision,
  giveResult,
  lossBeyondMargin,
  paidUnder,
  previewHashOf,
  settlementOf,
  stalePreview,
} from "./game-settlement.ts";
import { overridden } from "./overridden.ts";
import { explainRulings } from "./rulings.ts";
import { type GameSettled, gameSettled, resultRefusal, verdictRefusal, withVerdict } from "./verdicts.ts";
import { isCalledOffQuestion } from "./payout-rule.ts";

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

export const resettleGame: KernelDeclaration<ResettleGame, GameSettled> = {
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

  hasTrial: true,
  decide(state, command, trialAt) {
    const { gameId } = command;
    const refusal = resultRefusal(state, gameId);
    if (refusal !== undefined) return refusal;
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
    if (trialAt !== undefined) return 0;

    const reversed = paidUnder(state, game, replaced);
    giveResult(state, game, result, settlement.paid - reversed);
    explainRulings(state, [gameId], command.publicReason);
    // The cash-outs of a question follow its result, and keep it within its margin.
    const excess =
      state.version < SINCE.checkedCorrections ||
      isCalledOffQuestion(game, replaced) ||
      isCalledOffQuestion(game, result)
        ? 0
        : lossBeyondMargin(game, settlement.bookResult);
    state.note(type, {
      actor: command.actor,
      gameId,
      reason: command.reason,
      before: { ...(undoesVoid ? { status: "voided" } : {}), ...resultFacts(replaced), paid: reversed },
      after: { ...resultFacts(result), paid: settlement.paid, ...overridden(excess, excess) },
    });
    finishDecision(state, game);
    return { reference: 1, first: { gameId, changed: true, ...settlement } };
  },

  answer: gameSettled,
  refusal: verdictRefusal,
};
