// Voids a single bet: it never stood, and its stake goes back or is taken again at other odds.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { Changed } from "../../kernel/apply/answers.ts";
import type { Body } from "../../kernel/apply/declaration.ts";
import { force, secondField, someBet, twoParts } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, publicReason, reason, whole } from "../../kernel/base/bytes/layout.ts";
import { payoutOf } from "../../kernel/base/money.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import {
  type BetId,
  type MinorUnits,
  type Odds,
  ODDS_SCALE,
  outcomePosition,
  trusted,
} from "../../kernel/base/units.ts";
import type { Envelope, Explained } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { betView, gameOfBet } from "../../kernel/bets/bet-view.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { strategyOf } from "../../kernel/games/market-prices.ts";
import { isWithdrawn, postedCashOutsOf, stands } from "../../kernel/games/standing.ts";
import { POOL_MAX } from "../../kernel/pricing/parameters.ts";
import { isQuotable } from "../../kernel/pricing/quoted.ts";
import { factsOf } from "../due/facts.ts";
import { movesDue } from "../due/moves.ts";
import { recordOfSingle } from "../due/read-single.ts";
import { noteDecision } from "./post-moves.ts";
import {
  beingDrawn,
  closedToVoids,
  excessOfVoiding,
  voidAll,
  type Voiding,
  voidingRefusal,
} from "./voiding.ts";
import { whatCanCount } from "./what-can-count.ts";
import { type Part, partOf } from "../../kernel/keys/parts.ts";

/** Voids one bet; from version 2 on also after the result, and from version 4 on also a sold one. */
export interface VoidBet extends Envelope, Part, Explained {
  readonly type: "voidBet";
  readonly betId: BetId;
  readonly reason: string;
  /** Proceeds even if the game may then cost the house more than its margin. */
  readonly force?: boolean;
  /** Takes the stake again at these odds, as a new bet. */
  readonly odds?: Odds;
}

export const voidBet: Declaration<VoidBet, Changed & { readonly betId: BetId; readonly replacedBy?: BetId }> =
  {
    type: "voidBet",
    since: 1,
    actor: "any",
    body: twoParts<
      Body<VoidBet>,
      Omit<Body<VoidBet>, "odds" | "publicReason" | "partOf">,
      Pick<VoidBet, "odds" | "publicReason" | "partOf">
    >(
      fieldsOf({ betId: someBet, reason, force }),
      fieldsOf({ odds: secondField(whole<Odds>()), publicReason, partOf }),
      ({ odds }) => odds !== undefined,
    ),
    keyLifetime: "day",
    isLeaf: true,
    audited: true,
    houseCause: "adjustment",
    ifArchived: "own",
    subjects: ({ betId }) => [{ betId }],

    hasTrial: true,
    decide(state, command, trialAt) {
      const { type, actor, betId, reason, force, odds } = command;
      if (betId > state.bets.count) return { code: "bet_not_found", betId };
      const game = gameOfBet(state, betId);
      const { status, gameId, userId, outcome, stake, odds: oddsBefore } = betView(state, betId);
      const isSold = postedCashOutsOf(state, betId).length > 0;
      if (isSold && state.version < SINCE.salesCanBeUndone) return { code: "bet_closed", betStatus: status };
      if (!whatCanCount(state, betId).bet) return 0;
      if (odds !== undefined && isWithdrawn(game, outcomePosition(outcome)))
        return { code: "outcome_withdrawn", outcome };
      // Its replacement would be late too.
      if (odds !== undefined && !isSold && !stands(state, game, betId))
        return { code: "bet_closed", betStatus: status };
      const closed = odds === undefined ? undefined : closedToVoids(state, game);
      const refusal = closed ?? closedToVoidOf(state, betId) ?? oddsFault(game, stake, odds);
      if (refusal !== undefined) return refusal;
      const voiding = voidingOf(state, game, command);
      if (trialAt !== undefined) return voidingRefusal(state, voiding, force) ?? 0;
      const audit = voidAll(state, voiding, force);
      if ("code" in audit) return audit;
      noteDecision(state, betId, "void");

      const before = { betId, status, ...audit.before };
      const after = { betId, status: "void", ...audit.after };
      state.note(type, {
        actor,
        gameId,
        userId,
        reason,
        before: odds === undefined ? before : { ...before, odds: oddsBefore / ODDS_SCALE },
        after:
          odds === undefined ? after : { ...after, odds: odds / ODDS_SCALE, replacedBy: state.bets.count },
      });
      return 1;
    },

    answer: (state, { betId }, { reference }) => ({
      betId,
      changed: reference === 1,
      ...present("replacedBy", betView(state, betId).replacedBy),
    }),

    refusal(state, command, code) {
      if (code === "outcome_withdrawn") return { code, outcome: betView(state, command.betId).outcome };
      if (code !== "margin_exceeded") return undefined;
      const game = gameOfBet(state, command.betId);
      // Version 1 tests the worst outcome even if the game has a result.
      const tested = state.version < SINCE.voidsAfterResult ? { ...game, result: null } : game;
      return { code, excess: trusted(excessOfVoiding(state, voidingOf(state, tested, command))) };
    },
  };

/** Why a bet cannot be voided now. The end of its game has reached neither a cash-out, nor a bet that a start has voided. */
export function closedToVoidOf(state: BookState, bet: number): Rejection | undefined {
  const game = gameOfBet(state, bet);
  const isReached = stands(state, game, bet) && whatCanCount(state, bet).cashOuts.length === 0;
  return (isReached ? closedToVoids(state, game) : undefined) ?? beingDrawn(state, game);
}

function voidingOf(state: BookState, game: GameRecord, { betId, odds, publicReason }: VoidBet): Voiding {
  const record = { ...recordOfSingle(state, betId), isVoidedByHand: true };
  return { game, bets: [betId], moves: movesDue(state, betId, factsOf(state), record), odds, publicReason };
}

function oddsFault(game: GameRecord, stake: MinorUnits, odds: Odds | undefined): Rejection | undefined {
  if (odds === undefined) return undefined;
  // A pool pays its dividend whatever the odds of a bet are.
  if (strategyOf(game).pool) return { code: "wrong_status", gameStatus: game.status };
  const { tick } = game.text.pricing;
  if (odds === 0 || !isQuotable(odds, tick)) return { code: "invalid_odds", tick };
  // Not even `force` may take the sums of a game beyond what its formulas keep exact.
  const fits = Math.max(...game.liabilities) + payoutOf(stake, odds) <= 2 * POOL_MAX;
  return fits ? undefined : invalid("odds", "promise more than one game can hold");
}
