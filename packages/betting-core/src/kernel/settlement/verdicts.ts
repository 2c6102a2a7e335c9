// What the commands that settle a game and settle it again share: the bytes of a verdict, the answer, and refusals.

import { type GameChanged, gameChanged } from "../apply/answers.ts";
import type { Decided } from "../apply/declaration.ts";
import type { ByteReader } from "../base/bytes/byte-reader.ts";
import type { ByteWriter } from "../base/bytes/byte-writer.ts";
import { endsFirstPart, someGame, twoParts } from "../base/bytes/first-layouts.ts";
import {
  added,
  fieldsOf,
  type Layout,
  listOf,
  needsOf,
  number,
  optional,
  word,
} from "../base/bytes/layout.ts";
import { CodecError, invariant } from "../base/errors.ts";
import { firstAnswer } from "../base/first-answer.ts";
import { present } from "../base/present.ts";
import type { Rejection, RejectionCode } from "../base/rejections.ts";
import { type GameId, outcomeKey, outcomePosition, OUTCOMES_MAX } from "../base/units.ts";
import type { Verdict } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import type { GameRecord } from "../games/game-record.ts";
import { isWithdrawn } from "../games/standing.ts";
import type { KernelState } from "../state.ts";
import type { SettlementView } from "../views.ts";
import { decisionOf, resultOf } from "./decision.ts";
import { previewHashOf, settlementOf } from "./game-settlement.ts";

const keys = listOf(word, OUTCOMES_MAX);
const verdictShape = fieldsOf<{ gameId: GameId; winner?: string; winners?: readonly string[] }>({
  gameId: someGame,
  winner: optional(word),
  winners: optional(keys),
});

/**
 * The bytes of a command with a verdict. The winner comes first. A dead heat or a push is appended to the first part: the
 * number of winners (0 for a push), then their keys. Grades and shares belong to the second part.
 *
 * @param between the fields between the winner and the winners
 * @param second the second part, without the grades that begin it and the shares that end it
 */
export function withVerdict<Value extends Settling & Between & Second, Between, Second>(
  between: Layout<Between>,
  second: Layout<Second>,
  usesSecond: (value: Value) => boolean,
): Layout<Value> {
  const grades = optional(listOf(word));
  const shares = added(SINCE.predictionMarkets, listOf(number, OUTCOMES_MAX));
  const layout = twoParts<Value, Settling & Between, Pick<Verdict, "grades" | "shares"> & Second>(
    {
      shape: { is: "parts", parts: [verdictShape, between] },
      write(to, value) {
        between.write(to.integer(value.gameId).text(value.winner ?? ""), value);
        writeWinners(to, value);
      },
      read(from) {
        const gameId = someGame.read(from);
        const winner = word.read(from);
        return { gameId, ...between.read(from), ...readWinners(from, winner) };
      },
    },
    {
      write(to, value) {
        grades.write(to, value.grades);
        second.write(to, value);
        shares.write(to, value.shares);
      },
      read: (from) => ({
        ...present("grades", grades.read(from)),
        ...second.read(from),
        ...present("shares", shares.read(from)),
      }),
      needs: (value) => Math.max(needsOf(second, value), needsOf(shares, value.shares)),
    },
    (value) => value.grades !== undefined || usesSecond(value),
  );
  return {
    ...layout,
    read(from) {
      const value = layout.read(from);
      // Grades and shares take the place of the winner, which is written empty.
      if ((value.grades ?? value.shares) !== undefined) Reflect.deleteProperty(value, "winner");
      return value;
    },
  };
}

function writeWinners(to: ByteWriter, { winner, winners = [], push, grades, shares }: Verdict): void {
  if ((winner ?? grades ?? shares) !== undefined) return;
  if (push !== true && winners.length === 0) throw new RangeError("winners must not be empty");
  keys.write(to, push === true ? [] : winners);
}

function readWinners(from: ByteReader, winner: string): Verdict {
  if (endsFirstPart(from)) return { winner };
  const winners = keys.read(from);
  if (winner !== "") throw new CodecError("CODEC_MALFORMED", "a verdict has both winner and winners");
  return winners.length === 0 ? { push: true } : { winners };
}

export type GameSettled = GameChanged & SettlementView;
type Settling = Verdict & { readonly gameId: GameId };

export function gameSettled(state: KernelState, command: Settling, decided: Decided): GameSettled {
  const game = state.games.get(command.gameId) as GameRecord;
  const decision = decisionOf(game, command);
  invariant(!("code" in decision), "a repeated settlement must name a valid result");
  return { ...gameChanged(state, command, decided), ...settlementOf(state, game, decision) };
}

export function verdictRefusal(
  state: KernelState,
  command: Settling,
  code: RejectionCode,
): Rejection | undefined {
  const game = state.games.get(command.gameId);
  if (game === undefined) return undefined;
  if (code === "unknown_outcome" || code === "outcome_withdrawn")
    return { code, outcome: wrongWinner(game, command) };
  if (code === "already_settled") return { code, ...resultOf(state, game) };
  if (code !== "preview_stale") return undefined;
  const decision = decisionOf(game, command);
  return { code, previewHash: "code" in decision ? "" : previewHashOf(state, game, decision) };
}

/** The first winner that the game does not have, or else the first that is withdrawn. */
function wrongWinner(game: GameRecord, { winner = "", winners: named = [winner], shares }: Verdict): string {
  const winners = shares?.flatMap((share, position) => (share > 0 ? [outcomeKey(position)] : [])) ?? named;
  const has = (key: string): boolean =>
    outcomePosition(key) >= 0 && outcomePosition(key) < game.staked.length;
  const gone = winners.find((key) => isWithdrawn(game, outcomePosition(key)));
  return winners.find((key) => !has(key)) ?? gone ?? winners[0] ?? "";
}

/** Says why nobody may choose the result of this game, if a feature forbids that. */
export function resultRefusal(state: KernelState, gameId: GameId): Rejection | undefined {
  return firstAnswer(state.hooks.refuseResult, (hook) => hook(state, gameId));
}
