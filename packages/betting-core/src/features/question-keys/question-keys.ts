// The key of a question lasts as long as the book. It has no ledger row, so it cannot be among the permanent keys.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import { RESULT } from "../../kernel/base/codes.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { CreateGame } from "../../kernel/games/create-game.ts";
import { hashCommand } from "../../kernel/keys/hash-command.ts";
import type { RequestHash } from "../../kernel/keys/hash-request.ts";
import type { RequestRecord } from "../../kernel/keys/requests-table.ts";

export function keepQuestionKey(state: BookState, gameId: number, command: CreateGame): void {
  if (command.key === undefined || state.version < SINCE.lastingKeys) return;
  const { low, high, fingerprint } = hashCommand(state, command, command.key);
  state.questionKeys.put(gameId, [low, high, fingerprint, state.index]);
}

export function findQuestionKey(
  { questionKeys, commands }: BookState,
  { type }: Command,
  request: RequestHash,
): RequestRecord | undefined {
  const gameId = type === "createGame" ? questionKeys.find(request) : undefined;
  if (gameId === undefined) return undefined;
  const [, , fingerprint, index] = questionKeys.get(gameId)!;
  const kind = commands.byteOf(type);
  return { kind, fingerprint, reference: gameId, expires: true, result: RESULT.accepted, index };
}
