// Moves the limit of one quoted game, or of all quoted markets of a fixture.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, flag, gameId, money, number, optional, reason } from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { AMOUNT_MAX, type GameId, type MinorUnits } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { limitOf, setPricing } from "../../kernel/games/margin.ts";
import { oddsChanged } from "../../kernel/games/odds-changed.ts";
import { fixtureStateOf, isOver } from "../fixtures/fixtures-table.ts";
import { type BasedOn, basedOn } from "../edits/based-on.ts";

/** Sets `marginMax`. A fixture keeps it, and gives it to later markets that name no margin. */
export interface SetMarginMax extends Envelope, BasedOn {
  readonly type: "setMarginMax";
  /** The command names one of these two. */
  readonly gameId?: GameId;
  readonly fixtureId?: number;
  readonly marginMax: MinorUnits;
  readonly reason: string;
  /** Refuses the command if it would raise a limit. */
  readonly onlyLower?: boolean;
}

export const setMarginMax: Declaration<SetMarginMax, Changed> = {
  type: "setMarginMax",
  since: 3,
  actor: "any",
  body: fieldsOf({
    gameId: optional(gameId),
    fixtureId: optional(number),
    marginMax: money,
    reason,
    onlyLower: optional(flag),
    basedOn,
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  ifArchived: "refused",
  subjects: ({ gameId, fixtureId = 0 }) => [gameId === undefined ? { fixtureId } : { gameId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, gameId, fixtureId, marginMax, reason } = command;
    if (marginMax > AMOUNT_MAX) return invalid("marginMax", `must be 0 to ${AMOUNT_MAX}`);
    const games = gamesOf(state, command);
    if ("code" in games) return games;
    const least = Math.max(0, ...games.map(({ text }) => text.pricing.margin));
    if (marginMax < least) return invalid("marginMax", `cannot go below the present margin, ${least}`);
    if (command.onlyLower === true && games.some((game) => marginMax > limitOf(game)))
      return invalid(
        "marginMax",
        "is above a limit that was lowered a moment ago; raising it needs two admins",
      );
    const moving = games.filter(({ text }) => text.pricing.marginMax !== marginMax);
    const isNew = fixtureId !== undefined && state.fixtureLimits.get(fixtureId) !== marginMax;
    if (moving.length === 0 && !isNew) return 0;
    if (trialAt !== undefined) return 0;

    const before = { marginMax: Math.max(0, ...moving.map(limitOf)) };
    if (fixtureId !== undefined) state.fixtureLimits.put(fixtureId, marginMax);
    for (const { text } of moving) {
      const changed = state.games.change(text.id, (record) => setPricing(record, { marginMax }));
      state.events.push(oddsChanged(state, changed));
    }
    const subject = { ...present("fixtureId", fixtureId), ...present("gameId", gameId) };
    state.note(type, { actor, ...subject, reason, before, after: { marginMax, markets: moving.length } });
    return 1;
  },

  answer: changedOrNot,
};

/** Returns the quoted games without a result that the command is about. */
function gamesOf(
  { games, fixtures }: BookState,
  { gameId, fixtureId }: SetMarginMax,
): GameRecord[] | Rejection {
  if (gameId !== undefined && fixtureId === undefined) {
    const game = games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    if (game.result !== null) return { code: "wrong_status", gameStatus: game.status };
    return game.quotes === null ? invalid("marginMax", "is for quoted games only") : [game];
  }
  if (fixtureId === undefined || gameId !== undefined)
    return invalid("gameId", "or fixtureId must be given, but not both");
  const fixture = fixtures.get(fixtureId);
  if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
  if (isOver(fixture)) return { code: "wrong_status", state: fixtureStateOf(fixture) };
  return fixture.gameIds
    .map((id) => games.get(id) as GameRecord)
    .filter(({ result, quotes }) => result === null && quotes !== null);
}
