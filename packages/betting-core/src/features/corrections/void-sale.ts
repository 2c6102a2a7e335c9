// Voids the cash-outs of a single bet, such as one at a wrong price. The bet stands again.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { someBet } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, flag, optional, publicReason, reason } from "../../kernel/base/bytes/layout.ts";
import { type BetId, trusted } from "../../kernel/base/units.ts";
import type { Envelope, Explained } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { betView, gameOfBet } from "../../kernel/bets/bet-view.ts";
import { withoutCashOuts } from "../due/due.ts";
import { factsOf } from "../due/facts.ts";
import { movesDue } from "../due/moves.ts";
import { recordOfSingle } from "../due/read-single.ts";
import { noteDecision } from "./post-moves.ts";
import { beingDrawn, excessOfVoiding, voidAll, type Voiding, voidingRefusal } from "./voiding.ts";
import { whatCanCount } from "./what-can-count.ts";

/** Takes the prices of a bet's cash-outs back. If the game has a result by now, that result pays the bet at once. */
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

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, betId, reason, force } = command;
    if (betId > state.bets.count) return { code: "bet_not_found", betId };
    if (!(betId >= 1) || whatCanCount(state, betId).cashOuts.length === 0) return { code: "no_cash_out" };
    const game = gameOfBet(state, betId);
    const { gameId, userId, status, payout } = betView(state, betId);
    if (trialAt !== undefined)
      return beingDrawn(state, game) ?? voidingRefusal(state, voidingOf(state, command), force) ?? 0;
    const audit = beingDrawn(state, game) ?? voidAll(state, voidingOf(state, command), force);
    if ("code" in audit) return audit;
    noteDecision(state, betId, "undoCashOuts");
    const now = betView(state, betId);
    const before = { betId, status, payout, ...audit.before };
    const after = { betId, status: now.status, payout: now.payout, ...audit.after };
    state.note(type, { actor, gameId, userId, reason, before, after });
    return 1;
  },

  answer: (_state, { betId }) => ({ betId }),

  refusal: (state, command, code) =>
    code === "margin_exceeded"
      ? { code, excess: trusted(excessOfVoiding(state, voidingOf(state, command))) }
      : undefined,
};

function voidingOf(state: BookState, { betId, publicReason }: VoidSale): Voiding {
  const moves = movesDue(state, betId, factsOf(state), withoutCashOuts(recordOfSingle(state, betId)));
  return { game: gameOfBet(state, betId), bets: [], moves, publicReason };
}
