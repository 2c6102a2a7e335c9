// Voids the sale of a single bet, such as one at a wrong price. The bet stands again.

import { someBet } from "../../base/bytes/first-layouts.ts";
import { fieldsOf, flag, optional, publicReason, reason } from "../../base/bytes/layout.ts";
import { type BetId, trusted } from "../../base/units.ts";
import type { Envelope, Explained } from "../../base/values.ts";
import { SINCE } from "../../base/versions.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import { betView, gameOfBet } from "../../state/views/bet-view.ts";
import { beingDrawn, excessOfVoiding, voidAll } from "./voiding.ts";

/** Takes the price of a sale back. If the game has a result by now, that result pays the bet at once. */
export interface VoidSale extends Envelope, Explained {
  readonly type: "voidSale";
  readonly betId: BetId;
  readonly reason: string;
  /** Proceeds even if the game may then cost the house more than its margin. */
  readonly force?: boolean;
}

export const voidSale: Declaration<VoidSale, { readonly betId: BetId }> = {
  type: "voidSale",
  since: SINCE.salesCanBeUndone,
  actor: "any",
  body: fieldsOf({ betId: someBet, reason, force: optional(flag), publicReason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "adjustment",
  ifArchived: "own",
  subjects: ({ betId }) => [{ betId }],

  decide(state, command) {
    const { type, actor, betId, reason, force } = command;
    if (betId > state.bets.count) return { code: "bet_not_found", betId };
    if (!state.departures.isSold(betId)) return { code: "no_cash_out" };
    const game = gameOfBet(state, betId);
    const { gameId, userId, status, payout } = betView(state, betId);
    const voiding = { game, bets: [], unsold: [betId], publicReason: command.publicReason };
    const audit = beingDrawn(state, game) ?? voidAll(state, voiding, force);
    if ("code" in audit) return audit;
    const now = betView(state, betId);
    const before = { betId, status, payout, ...audit.before };
    const after = { betId, status: now.status, payout: now.payout, ...audit.after };
    state.note(type, { actor, gameId, userId, reason, before, after });
    return 1;
  },

  answer: (_state, { betId }) => ({ betId }),

  refusal(state, { betId }, code) {
    if (code !== "margin_exceeded") return undefined;
    const unsold = state.departures.isSold(betId) ? [betId] : [];
    return {
      code,
      excess: trusted(excessOfVoiding(state, { game: gameOfBet(state, betId), bets: [], unsold })),
    };
  },
};
