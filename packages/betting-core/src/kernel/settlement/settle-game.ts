// Settles a closed game. Each winning bet is paid once, and the rest of the escrow goes to the house.

import type { KernelDeclaration } from "../apply/declaration.ts";
import { added, fieldsOf, flag, optional, word } from "../base/bytes/layout.ts";
import type { GameId } from "../base/units.ts";
import type { Envelope, Verdict } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import { comesBack, moveIn, priceOfMove, stakeOfMove } from "../bets/bet-history.ts";
import { DRAWN_BY_HOUSE, type GameRecord } from "../games/game-record.ts";
import { heldStakes, isWithdrawn } from "../games/standing.ts";
import { gameMovement, type HouseMovement, numberOf } from "../ledger/house-movement.ts";
import type { KernelState } from "../state.ts";
import type { AuditRow } from "../views.ts";
import { decisionOf, resultFacts, resultOf, sameResult } from "./decision.ts";
import { finishDecision, giveResult, previewHashOf, settlementOf, stalePreview } from "./game-settlement.ts";
import { type GameSettled, gameSettled, resultRefusal, verdictRefusal, withVerdict } from "./verdicts.ts";

/** Settles a closed game by a verdict. */
export type SettleGame = Envelope &
  Verdict & {
    readonly type: "settleGame";
    readonly gameId: GameId;
    /** The hash that `settlePreview` gave. The command is refused if the preview is out of date. */
    readonly previewHash?: string;
    /** The house drew this result by chance. The game says so until the result is corrected; from version 6 on. */
    readonly drawnByHouse?: boolean;
  };

export const settleGame: KernelDeclaration<SettleGame, GameSettled> = {
  type: "settleGame",
  since: 1,
  actor: "any",
  body: withVerdict(
    fieldsOf<Pick<SettleGame, "previewHash">>({ previewHash: optional(word) }),
    fieldsOf<Pick<SettleGame, "drawnByHouse">>({ drawnByHouse: added(SINCE.houseDraws, flag) }),
    () => false,
  ),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: resultMovement,
  ifArchived: "unchanged",
  subjects: ({ gameId }) => [{ gameId }],

  hasTrial: true,
  decide: (state, command, trialAt) =>
    resultRefusal(state, command.gameId) ?? settle(state, command, trialAt),
  answer: gameSettled,
  refusal: verdictRefusal,
};

/** Settles any closed game, also one whose result nobody may choose. */
export function settle(
  state: KernelState,
  command: SettleGame,
  trialAt?: number,
): ReturnType<typeof settleGame.decide> {
  const { gameId } = command;
  const game = state.games.get(gameId);
  if (game === undefined) return { code: "game_not_found", gameId };
  const result = decisionOf(game, command);
  if ("code" in result) return result;
  const type = "settleGame";
  if (game.status === "settled") {
    if (!sameResult(game.result, result)) {
      return { code: "already_settled", ...resultOf(state, game) };
    }
    return 0;
  }
  if (game.status !== "closed") return { code: "wrong_status", gameStatus: game.status };
  const stale = stalePreview(command.previewHash, () => previewHashOf(state, game, result));
  if (stale !== undefined || trialAt !== undefined) return stale ?? 0;

  const settlement = settlementOf(state, game, result);
  const { paid } = settlement;
  giveResult(state, game, result, paid);
  const isDrawn = command.drawnByHouse === true;
  if (isDrawn) state.games.amend(gameId, (record) => void (record.reason = DRAWN_BY_HOUSE));
  state.note(type, {
    actor: command.actor,
    gameId,
    ...(isDrawn && { reason: DRAWN_BY_HOUSE }),
    before: { status: "closed" },
    after: { status: "settled", ...resultFacts(result), paid },
  });
  finishDecision(state, game);
  return { reference: 1, first: { gameId, changed: true, ...settlement } };
}

function resultMovement(state: KernelState, row: AuditRow): HouseMovement {
  const game = state.games.get(row.gameId ?? 0) as GameRecord;
  const escrowed = heldStakes(game) + voidedLate(state, game) + game.text.pricing.margin;
  return gameMovement("result", row, escrowed - numberOf(row.after, "paid"));
}

/** What moves have taken out of the game's escrowed stakes after its result. */
function voidedLate({ bets, departures }: KernelState, game: GameRecord): number {
  let sum = 0;
  for (const record of departures.ofGame(game.text.id)) {
    if (record.late !== true || record.replacedBy !== undefined) continue;
    const move = moveIn(record, bets.stake.get(record.bet))!;
    const returned = isWithdrawn(game, bets.outcome.get(record.bet)) ? stakeOfMove(move) : 0;
    sum += (comesBack(move) ? -1 : 1) * (priceOfMove(move) - returned);
  }
  return sum;
}
