// Gives a game without a result new times, and opens it if it is closed.

import type { RescheduleGame } from "../../commands.ts";
import type { Outcome } from "../../outcomes.ts";
import { invalid, rejected } from "../../base/rejected.ts";
import type { BookState } from "../../state/book-state.ts";
import { type GameRecord, type GameText, NONE, STOP } from "../../state/tables/game-record.ts";
import type { AuditFacts } from "../../views.ts";
import { oddsChanged } from "./odds-changed.ts";
import { hasPassed, reopenGame } from "./stops.ts";

type Times = Pick<GameText, "startsAt" | "closesAt">;

export function rescheduleGame(state: BookState, command: RescheduleGame): Outcome<"rescheduleGame"> {
  const { type, gameId, actor, reason } = command;
  const game = state.games.get(gameId);
  if (game === undefined) return rejected({ code: "game_not_found", gameId });
  if (game.result !== null) return rejected({ code: "wrong_status", gameStatus: game.status });
  const closesAt = command.closesAt ?? command.startsAt ?? NONE;
  if (hasPassed(closesAt, state.at)) {
    return rejected(invalid(command.closesAt === undefined ? "startsAt" : "closesAt", "has passed"));
  }
  const before = auditOf(game);
  const changed = moveGame(
    state,
    game,
    { startsAt: command.startsAt ?? game.text.startsAt, closesAt },
    STOP.hand,
  );
  if (changed) {
    state.note(type, {
      actor,
      gameId,
      reason,
      before,
      after: auditOf(state.games.get(gameId) as GameRecord),
    });
    state.reference = 1;
  }
  return { status: "accepted", type, gameId, changed };
}

/** Sets the times, and opens a closed game unless a `STOP` stronger than `by` closed it. @returns whether anything changed */
export function moveGame(state: BookState, game: GameRecord, times: Times, by: number): boolean {
  const { id, startsAt, closesAt } = game.text;
  const opened =
    game.status === "closed" && !hasPassed(times.closesAt, state.at) && reopenGame(state, game, by);
  if (times.startsAt === startsAt && times.closesAt === closesAt) return opened;
  const setTimes = (record: GameRecord): void => {
    record.text = { ...record.text, ...times };
  };
  if (opened) state.games.amend(id, setTimes);
  else state.events.push(oddsChanged(state.games.change(id, setTimes)));
  return true;
}

function auditOf({ status, text: { startsAt, closesAt } }: GameRecord): AuditFacts {
  return {
    status,
    startsAt: startsAt === NONE ? null : startsAt,
    closesAt: closesAt === NONE ? null : closesAt,
  };
}
