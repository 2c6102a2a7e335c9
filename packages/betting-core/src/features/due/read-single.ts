// The record of a single bet, and what the facts say about it.

import type { BookState } from "../../all-features/book-state.ts";
import { BET_STATUSES } from "../../kernel/base/codes.ts";
import {
  cashOutsIn,
  type Moment,
  type SingleCashOut,
  wasVoidedByHand,
} from "../../kernel/bets/bet-history.ts";
import { VOID } from "../../kernel/games/game-result.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import {
  deductionOn,
  isCalledOffQuestion,
  paidOnStake,
  type PayoutRule,
  payoutRuleOf,
  roundedWith,
} from "../../kernel/settlement/payout-rule.ts";
import type { BetStatus } from "../../kernel/views.ts";
import type { BetRecord, Reading } from "./due.ts";
import type { Facts } from "./facts.ts";
import { spanOver, type VoidedSpan } from "./voided-spans.ts";

export interface SingleRecord extends BetRecord<SingleCashOut> {
  readonly game: number;
  readonly position: number;
  readonly odds: number;
  /** When the customer made the bet. One with corrected odds has the moment of the original. */
  readonly placed: Moment;
  /** The log index at which it got its odds. Only later withdrawals deduct from it. */
  readonly index: number;
  /** An older book has voided it by a real start, and kept no span for that. That stands until the start is recorded again. */
  readonly wasLate: boolean;
  /** The payouts of older tickets with which a rule rounds this one. */
  readonly roundedWith?: (rule: PayoutRule) => number;
}

/** Puts the record together from the bet's row and its history. */
export function recordOfSingle(state: BookState, bet: number): SingleRecord {
  const { bets, departures } = state;
  const [game, stake] = [bets.game.get(bet), bets.stake.get(bet)];
  const made = departures.originalOf(bet);
  const left = departures.has(bet) ? departures.of(bet) : undefined;
  return {
    game,
    position: bets.outcome.get(bet),
    stake,
    odds: bets.odds.get(bet),
    index: bets.index.get(bet),
    placed: { at: bets.at.get(made), index: bets.index.get(made) },
    isVoidedByHand: wasVoidedByHand(departures.historyOf(bet)),
    wasLate: left?.byStart === true && left.posted === undefined,
    cashOuts: cashOutsIn(departures.historyOf(bet), stake),
    roundedWith: (rule) => roundedWith(state, rule, bet),
  };
}

export function readSingle(bet: SingleRecord, facts: Facts): Reading<SingleCashOut> {
  const { position, odds, index } = bet;
  const game = facts.gameOf(bet.game);
  const spans = facts.spansOf(bet.game);
  return {
    lines: 1,
    isLate: (bet.wasLate && !spans.some(isOfOwnStart)) || spanOver(spans, bet.placed) !== undefined,
    priceOf: (cashOut) => (isCalledOffQuestion(game) || spanOver(spans, cashOut) ? null : cashOut.price),
    resultOn(stake) {
      const rule = payoutRuleOf(game, isWithdrawn(game, position) ? VOID : game.result, position);
      const payout = paidOnStake(
        rule,
        stake,
        odds,
        deductionOn(game, position, index),
        bet.roundedWith?.(rule),
      );
      return { status: BET_STATUSES[rule.status] as BetStatus, payout };
    },
  };
}

function isOfOwnStart({ byStart, match, coversAll }: VoidedSpan): boolean {
  return byStart === true && match === undefined && coversAll === true;
}
