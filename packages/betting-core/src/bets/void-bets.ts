// Voids all bets that a game took in a span of time, such as those after a goal.

import type { VoidBets } from "../commands.ts";
import { stands } from "../games/standing.ts";
import { countWhile } from "../numbers/count-while.ts";
import type { AcceptedOutcome, Outcome } from "../outcomes.ts";
import { invalid, rejected } from "../rejected.ts";
import type { BookState } from "../state/book-state.ts";
import type { GameRecord } from "../state/game-record.ts";
import type { GameId } from "../units.ts";
import { beingDrawn, closedToVoids, stakesOf, voidAll } from "./voiding.ts";

const VOIDED_MAX = 1_000;

export function voidBets(state: BookState, command: VoidBets): Outcome<"voidBets"> {
  const { type, actor, gameId, from, until = null, reason, force } = command;
  const game = state.games.get(gameId);
  if (game === undefined) return rejected({ code: "game_not_found", gameId });
  const refusal = beingDrawn(state, game) ?? closedToVoids(state, game);
  if (refusal !== undefined) return rejected(refusal);
  const bets = betsToVoid(state, game, command);
  if (bets.length > VOIDED_MAX)
    return rejected(invalid("from", `covers more than ${VOIDED_MAX} bets; name a shorter time`));
  if (bets.length > 0) {
    const audit = voidAll(state, { game, bets }, force);
    if ("code" in audit) return rejected(audit);
    const before = { from, until, ...audit.before };
    state.note(type, { actor, gameId, reason, before, after: { voided: bets.length, ...audit.after } });
  }
  return voidedBets(state, gameId, state.index);
}

/** The outcome of the entry with that index. */
export function voidedBets(state: BookState, gameId: GameId, index: number): AcceptedOutcome<"voidBets"> {
  const bets = state.departures
    .ofGame(gameId)
    .filter((each) => each.index === index)
    .map(({ bet }) => bet);
  const voided = bets.length;
  return {
    status: "accepted",
    type: "voidBets",
    gameId,
    changed: voided > 0,
    voided,
    refunded: stakesOf(state, bets),
  };
}

/** The standing bets of that time, oldest first. The search stops at the first one too many. */
export function betsToVoid(state: BookState, game: GameRecord, { gameId, from, until }: VoidBets): number[] {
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
