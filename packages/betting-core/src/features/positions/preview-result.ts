// What a result would pay to the singles of a game.

import type { BookState } from "../../all-features/book-state.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { Steps } from "../../kernel/base/steps.ts";
import type { GameId } from "../../kernel/base/units.ts";
import type { Verdict } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { takenBackBy } from "../../kernel/bets/corrections.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { decisionOf, gradesUnder } from "../../kernel/settlement/decision.ts";
import { previewHashOf, settlementOf } from "../../kernel/settlement/game-settlement.ts";
import type { SettlePreviewView } from "./views.ts";

export function* previewResult(
  state: BookState,
  isCorrection: boolean,
  gameId: GameId,
  verdict: Verdict,
): Steps<SettlePreviewView | Rejection> {
  const game = state.games.get(gameId);
  if (game === undefined) return { code: "game_not_found", gameId };
  if (isCorrection && state.draws.get(gameId) !== undefined) return { code: "drawn_game" };
  const decision = decisionOf(game, verdict);
  if ("code" in decision) return decision;
  if (isCorrection === (game.result === null)) return { code: "wrong_status", gameStatus: game.status };
  return {
    ...(state.version < SINCE.grades ? {} : { grades: gradesUnder(game, decision) }),
    accounts: state.owners.count(state, game, decision, Number.POSITIVE_INFINITY) ?? 0,
    ...settlementOf(state, game, decision),
    previewHash: previewHashOf(state, game, decision),
    ...(yield* takenBackBy(state, [{ game, decision }])),
  };
}

/** Does a slice of a preview's work. @returns true when the preview is ready, or if there is nothing to preview */
export function prepareSettlePreview(
  state: BookState,
  game: GameRecord,
  verdict: Verdict,
  betsMax: number,
): boolean {
  const decision = decisionOf(game, verdict);
  return "code" in decision || state.owners.count(state, game, decision, betsMax) !== undefined;
}
