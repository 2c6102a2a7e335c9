// Where draws meet the kernel, after their games have opened.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import type { TickWork } from "../../kernel/apply/expire.ts";
import { doTask } from "../../kernel/apply/failed-work.ts";
import type { FollowUp } from "../../kernel/apply/follow-ups.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { type GameId, SYSTEM, trusted } from "../../kernel/base/units.ts";
import { voidGame } from "../../kernel/settlement/void-game.ts";
import { voiding } from "../sweeps/overdue-voids.ts";
import { hashBeforeClosing } from "./note-closing.ts";

/** Nobody may choose the result of a game that is drawn. */
export function refuseChosenResult({ draws }: BookState, gameId: GameId): Rejection | undefined {
  return draws.get(gameId) === undefined ? undefined : { code: "drawn_game" };
}

/** Hashes the history, which a draw will need when its betting closes. */
export const HASH_BEFORE_CLOSING: FollowUp<BookState, Command> = {
  followsBets: true,
  isDue: ({ draws }) => draws.open.size > 0,
  run(state, _command, applied) {
    doTask(state, "history", () => hashBeforeClosing(state));
    return applied;
  },
};

/** The tick's reference is 1 if it has voided such a game. */
export const VOID_UNREVEALED_DRAWS: TickWork<BookState> = voiding(
  ({ revealing }) => revealing,
  "game",
  (state, id, tick) => {
    const gameId = trusted<GameId>(id);
    const reason = "a seed was not revealed in time";
    tick.reference =
      voidGame.decide(state, { type: "voidGame", actor: SYSTEM, gameId, reason }) === 1 ? 1 : 0;
  },
);
