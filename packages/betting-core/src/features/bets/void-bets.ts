// Voids all bets that a game took in a span of time, such as those after a goal.

import { fieldsOf, flag, gameId, optional, reason, time } from "../../base/bytes/layout.ts";
import { countWhile } from "../../base/numbers/count-while.ts";
import { invalid } from "../../base/rejected.ts";
import { type GameId, type MinorUnits, trusted, type UnixMillis } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import type { BookState } from "../../state/book-state.ts";
import { stands } from "../../state/payouts/standing.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import { beingDrawn, closedToVoids, excessOfVoiding, stakesOf, voidAll } from "./voiding.ts";

const VOIDED_MAX = 1_000;

/** Voids the bets on a game with `from` ≤ `placedAt` < `until`, at most 1000. */
export interface VoidBets extends Envelope {
  readonly type: "voidBets";
  readonly gameId: GameId;
  readonly from: UnixMillis;
  readonly until?: UnixMillis;
  readonly reason: string;
  /** Proceeds even if the game may then cost the house more than its margin. */
  readonly force?: boolean;
}

export interface BetsVoided {
  readonly gameId: GameId;
  readonly changed: boolean;
  readonly voided: number;
  readonly refunded: MinorUnits;
}

export const voidBets: Declaration<VoidBets, BetsVoided> = {
  type: "voidBets",
  since: 2,
  actor: "any",
  body: fieldsOf({ gameId, from: time, until: optional(time), reason, force: optional(flag) }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "adjustment",
  subjects: ({ gameId }) => [{ gameId }],

  decide(state, command) {
    const { type, actor, gameId, from, until = null, reason, force } = command;
    const game = state.games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    const refusal = beingDrawn(state, game) ?? closedToVoids(state, game);
    if (refusal !== undefined) return refusal;
    const bets = betsToVoid(state, game, command);
    if (bets.length > VOIDED_MAX)
      return invalid("from", `covers more than ${VOIDED_MAX} bets; name a shorter time`);
    if (bets.length === 0) return 0;
    const audit = voidAll(state, { game, bets }, force);
    if ("code" in audit) return audit;
    const before = { from, until, ...audit.before };
    state.note(type, { actor, gameId, reason, before, after: { voided: bets.length, ...audit.after } });
    return 1;
  },

  answer(state, { gameId }, { index }) {
    const gone = state.departures.ofGame(gameId).filter((each) => each.index === index);
    const bets = gone.map(({ bet }) => bet);
    return { gameId, changed: bets.length > 0, voided: bets.length, refunded: stakesOf(state, bets) };
  },

  refusal(state, command, code) {
    const game = state.games.get(command.gameId);
    if (code !== "margin_exceeded" || game === undefined) return undefined;
    return {
      code,
      excess: trusted(excessOfVoiding(state, { game, bets: betsToVoid(state, game, command) })),
    };
  },
};

/** The standing bets of that time, oldest first. The search stops at the first one too many. */
function betsToVoid(state: BookState, game: GameRecord, { gameId, from, until }: VoidBets): number[] {
  const { bets, order } = state;
  const placedBefore = (time: number): number =>
    countWhile(order.countOf(gameId), (place) => bets.at.get(order.betAt(gameId, place + 1)) < time);
  const last = placedBefore(until ?? Number.POSITIVE_INFINITY);
  const found: number[] = [];
  for (let place = placedBefore(from) + 1; place <= last && found.length <= VOIDED_MAX; place++) {
    const bet = order.betAt(gameId, place);
    if (stands(state, game, bet)) found.push(bet);
  }
  return found;
}
