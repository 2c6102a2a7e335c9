// Validates and stores the draw of a new game.

import type { BookState } from "../../all-features/book-state.ts";
import { type FieldFault, invalid } from "../../kernel/base/rejected.ts";
import type { Draw, Pricing } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { CreateGame } from "../../kernel/games/create-game.ts";

/** A draw needs the house and at least one other party. Otherwise the house could choose the result. */
const PARTIES_MIN = 2;
const PARTIES_MAX = 4;
const COMMITMENT = /^[0-9a-f]{64}$/;

export function refuseDraw(
  state: BookState,
  command: CreateGame,
  { strategy }: Pricing,
): FieldFault | undefined {
  if (command.draw === undefined) return undefined;
  // A draw takes its chances from the prior, which quoted games lack. With equal chances, bets at long odds would profit.
  const lacksPrior = strategy === "quoted" && state.version >= SINCE.drawsNeedPrior;
  return (
    faultOf(state, command.draw, command) ??
    (lacksPrior ? invalid("pricing.odds", "cannot go with a draw; give the chances as prior") : undefined)
  );
}

/** What is wrong with the draw of a game that is to be opened now, or undefined. */
function faultOf(
  { draws, at: now }: BookState,
  { commitments, revealBy }: Draw,
  { category, closesAt }: CreateGame,
): { readonly path: string; readonly message: string } | undefined {
  if (category !== "virtual") return { path: "draw", message: "is for virtual games" };
  if (commitments.length < PARTIES_MIN || commitments.length > PARTIES_MAX) {
    return { path: "draw.commitments", message: `must be ${PARTIES_MIN} to ${PARTIES_MAX}` };
  }
  if (!commitments.every((commitment) => COMMITMENT.test(commitment))) {
    return { path: "draw.commitments", message: "must have 64 lower-case hexadecimal digits each" };
  }
  // A party that repeats another's commitment could repeat its seed as well, without having one.
  if (new Set(commitments).size < commitments.length) {
    return { path: "draw.commitments", message: "must differ" };
  }
  // The seed of an earlier draw may be public. The house could then close betting when the result suits it.
  if (commitments.some((commitment) => draws.hasCommitment(commitment))) {
    return { path: "draw.commitments", message: "must be new: an earlier draw has one of them" };
  }
  if (revealBy <= Math.max(now, closesAt ?? 0))
    return { path: "draw.revealBy", message: "must come after betting" };
  return undefined;
}

export function openDraw({ draws, revealing }: BookState, game: number, { draw }: CreateGame): void {
  if (draw === undefined) return;
  const { commitments, revealBy } = draw;
  draws.put({
    game,
    commitments: [...commitments],
    revealBy,
    seeds: commitments.map(() => null),
    closing: null,
  });
  revealing.watch(game);
}
