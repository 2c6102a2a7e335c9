import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type GameChanged, gameChanged } from "../../kernel/apply/answers.ts";
import { fieldsOf, gameId, optional, reason, time } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { GameId, UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type GameRecord, type GameText, NONE, STOP } from "../../kernel/games/game-record.ts";
import { oddsChanged } from "../../kernel/games/odds-changed.ts";
import { hasPassed } from "../../kernel/games/stops.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import { timesOf } from "../fixtures/fixture-life.ts";
import { holdOn, reopenGame } from "../fixtures/holds.ts";
import { type BasedOn, basedOn } from "../edits/based-on.ts";

type Times = Pick<GameText, "startsAt" | "closesAt">;

/** Gives a game without a result new times, and opens it if it is closed. */
export interface RescheduleGame extends Envelope, BasedOn {
  readonly type: "rescheduleGame";
  readonly gameId: GameId;
  readonly startsAt?: UnixMillis;
  /**
   * The default is the new `startsAt`, if any. From version 3 on, a market without either gets the times of its
   * fixture.
   */
  readonly closesAt?: UnixMillis;
  readonly reason: string;
}

export const rescheduleGame: Declaration<RescheduleGame, GameChanged> = {
  type: "rescheduleGame",
  since: 2,
  actor: "any",
  body: fieldsOf({ gameId, startsAt: optional(time), closesAt: optional(time), reason, basedOn }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  ifArchived: "unchanged",
  subjects: ({ gameId }) => [{ gameId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    if (state.draws.get(command.gameId) !== undefined) return { code: "drawn_game" };
    const { type, gameId, actor, reason } = command;
    const game = state.games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    if (game.result !== null) return { code: "wrong_status", gameStatus: game.status };
    const fixture = state.version < SINCE.marketsFollowFixture ? undefined : state.fixtures.of(game);
    const hasTimes = (command.startsAt ?? command.closesAt) !== undefined;
    const times =
      fixture === undefined || hasTimes
        ? {
            startsAt: command.startsAt ?? game.text.startsAt,
            closesAt: command.closesAt ?? command.startsAt ?? NONE,
          }
        : timesOf(fixture, state.version);
    if (hasPassed(times.closesAt, state.at)) {
      return invalid(command.closesAt === undefined ? "startsAt" : "closesAt", "has passed");
    }
    if (holdOn(state, game)?.status === "closed") return { code: "wrong_status", gameStatus: "closed" };
    if (trialAt !== undefined) return 0;
    const before = auditOf(game);
    const changed = moveGame(state, game, times, STOP.hand);
    if (fixture?.model !== undefined) state.fixtures.awaitingModel.add(fixture.id);
    if (changed) {
      state.note(type, {
        actor,
        gameId,
        reason,
        before,
        after: auditOf(state.games.get(gameId) as GameRecord),
      });
    }
    return changed ? 1 : 0;
  },

  answer: gameChanged,
};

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
  else state.events.push(oddsChanged(state, state.games.change(id, setTimes)));
  return true;
}

function auditOf({ status, text: { startsAt, closesAt } }: GameRecord): AuditFacts {
  return {
    status,
    startsAt: startsAt === NONE ? null : startsAt,
    closesAt: closesAt === NONE ? null : closesAt,
  };
}
