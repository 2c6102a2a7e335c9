// Gives a market that was priced by hand back to its fixture's model.

import type { Declaration } from "../../all-features/declared.ts";
import { type GameChanged, gameChanged } from "../../kernel/apply/answers.ts";
import { fieldsOf, flag, gameId, optional } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { GameId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import { setTrading } from "../../kernel/games/game-record.ts";
import { isModelled } from "../../match-model/chances.ts";
import { followFixture, takenOver } from "../fixtures/follow-fixture.ts";
import { followsTie } from "../fixtures/tie-markets.ts";
import type { MarketRecord } from "./markets-of.ts";

/** Lets the model price a market. The market is suspended until the model's prices arrive. */
export interface ReleasePrices extends Envelope, FromFeed {
  readonly type: "releasePrices";
  readonly gameId: GameId;
}

export const releasePrices: Declaration<ReleasePrices, GameChanged> = {
  type: "releasePrices",
  since: 3,
  actor: "any",
  body: fieldsOf({ gameId, byKey: optional(flag) }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  ifArchived: "refused",
  subjects: ({ gameId }) => [{ gameId }],

  decide(state, command) {
    const { type, actor, gameId } = command;
    const { games, fixtures } = state;
    const game = games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    const fixture = fixtures.of(game);
    const refusal = takenOver(fixture, command);
    if (refusal !== undefined) return refusal;
    if (fixture?.model === undefined) return invalid("gameId", "is not a market of a fixture with a model");
    const { trading, text, status } = game as MarketRecord;
    if (text.pricing.strategy !== "quoted" || !isModelled(trading.kind) || followsTie(fixture, game))
      return invalid("gameId", "is a market that the model cannot price");
    if (game.result !== null) return { code: "wrong_status", gameStatus: status };
    if (trading.byModel === true) return 0;
    const released = games.amend(gameId, (record) => setTrading(record, { byModel: true }));
    followFixture(state, released, true);
    fixtures.awaitingModel.add(fixture.id);
    state.note(type, { actor, gameId, before: { pricedBy: "hand" }, after: { pricedBy: "model" } });
    return 1;
  },

  answer: gameChanged,
};
