// Voids all bets that a game took in a span of time, such as those after a goal.

import { fieldsOf, flag, gameId, optional, publicReason, reason, time } from "../../base/bytes/layout.ts";
import { countWhile } from "../../base/numbers/count-while.ts";
import { invalid } from "../../base/rejected.ts";
import type { Rejection } from "../../base/rejections.ts";
import { type BetId, type GameId, type MinorUnits, trusted, type UnixMillis } from "../../base/units.ts";
import type { Envelope, Explained } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import type { BookState } from "../../state/book-state.ts";
import { stands } from "../../state/payouts/standing.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import { beingDrawn, closedToVoids, excessOfVoiding, stakesOf, voidAll, type Voiding } from "./voiding.ts";

const VOIDED_MAX = 1_000;

/** Voids the bets on a game with `from` ≤ `placedAt` < `until`, at most 1000. */
export interface VoidBets extends Envelope, Explained {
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
  body: fieldsOf({ gameId, from: time, until: optional(time), reason, force: optional(flag), publicReason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "adjustment",
  ifArchived: "own",
  subjects: ({ gameId }) => [{ gameId }],

  decide(state, command) {
    const { type, actor, gameId, from, until = null, reason, force } = command;
    const voiding = planVoids(state, command);
    if ("code" in voiding) return voiding;
    const { game, bets } = voiding;
    if (bets.length === 0) return 0;
    const audit = voidAll(state, { game, bets, publicReason: command.publicReason }, force);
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

type Span = Pick<VoidBets, "gameId" | "from" | "until">;

/** What `voidBets` would do now. */
export interface VoidBetsPreview {
  /** The bets that would be voided, oldest first. */
  readonly betIds: readonly BetId[];
  readonly refunded: MinorUnits;
  /** By how much the game could then lose more than it may. Above 0 the command needs `force`. */
  readonly excess: MinorUnits;
}

export function previewVoidBets(state: BookState, span: Span): VoidBetsPreview | Rejection {
  const voiding = planVoids(state, span);
  if ("code" in voiding) return voiding;
  const { bets } = voiding;
  return {
    betIds: bets as readonly BetId[],
    refunded: stakesOf(state, bets),
    excess: trusted(excessOfVoiding(state, voiding)),
  };
}

function planVoids(state: BookState, span: Span): Voiding | Rejection {
  const game = state.games.get(span.gameId);
  if (game === undefined) return { code: "game_not_found", gameId: span.gameId };
  const refusal = beingDrawn(state, game) ?? closedToVoids(state, game);
  if (refusal !== undefined) return refusal;
  const bets = betsToVoid(state, game, span);
  return bets.length > VOIDED_MAX
    ? invalid("from", `covers more than ${VOIDED_MAX} bets; name a shorter time`)
    : { game, bets };
}

/** Lists the standing bets of that time, oldest first. It stops once it has more than a command may void. */
function betsToVoid(state: BookState, game: GameRecord, { gameId, from, until }: Span): number[] {
  const { bets, departures, order } = state;
  const placedBefore = (time: number): number =>
    countWhile(order.countOf(gameId), (place) => bets.at.get(order.betAt(gameId, place + 1)) < time);
  const last = placedBefore(until ?? Number.POSITIVE_INFINITY);
  const found: number[] = [];
  for (let place = placedBefore(from) + 1; place <= last && found.length <= VOIDED_MAX; place++) {
    const made = order.betAt(gameId, place);
    // A corrected bet counts at the time when its owner made it.
    const bet = departures.successorOf(made);
    if (departures.originalOf(made) === made && stands(state, game, bet)) found.push(bet);
  }
  return found;
}
