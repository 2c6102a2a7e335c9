// Whether a bet is taken, and at which odds: the tests in the order of `BET_REJECTION_ORDER`. Changes nothing.

import { balanceOrWelcome } from "../accounts/open-account.ts";
import { spendableOf, tooLittleToStake } from "../accounts/spendable.ts";
import { payoutOf } from "../base/money.ts";
import type { Rejection } from "../base/rejections.ts";
import {
  AMOUNT_MAX,
  BASIS_POINTS,
  type MinorUnits,
  type Odds,
  ODDS_MAX,
  ODDS_SCALE,
  trusted,
} from "../base/units.ts";
import type { GameRecord } from "../games/game-record.ts";
import { reachOf } from "../games/margin.ts";
import { oddsFor, priceOf, strategyOf } from "../games/market-prices.ts";
import { slackOn } from "../games/risk.ts";
import { statusAt } from "../games/stops.ts";
import type { StakeTerms } from "../hooks.ts";
import { largestStake } from "../pricing/largest-stake.ts";
import type { KernelState } from "../state.ts";
import { type NumberedBet, plainBetOf } from "./numbered-bet.ts";

/** A bet that the book takes. */
export interface BetTaken {
  readonly game: GameRecord;
  readonly odds: Odds;
  /** What the house owes if the outcome wins: the payout, or in a pool the stake. */
  readonly promise: number;
}

/** A bet that has waited with its stake held. It passed the customer's limits and the tests of risk when it arrived. */
export interface HeldBet {
  /** The game with the prices that count for this bet. */
  readonly priced: GameRecord;
}

/** Decides a bet at that time. */
export function decideBet(
  state: KernelState,
  bet: NumberedBet,
  at: number,
  held?: HeldBet,
): BetTaken | Rejection {
  const { hooks } = state;
  const isHeld = held !== undefined;
  const { gameId, stake, position, account } = bet;
  const game = state.games.get(gameId);
  if (game === undefined) return { code: "game_not_found", gameId };
  if (position < 0 || position >= game.staked.length) {
    return { code: "unknown_outcome", outcome: plainBetOf(state, bet).outcome };
  }
  const gameStatus = statusAt(state, game, at);
  if (gameStatus !== "open") return { code: "betting_closed", gameStatus };
  for (const hook of hooks.refuseBettor) {
    const refusal = hook(state, account, at, isHeld);
    if (refusal !== undefined) return refusal;
  }
  const strategy = strategyOf(game);
  // The house pays the gift of a new account before it takes the bet.
  const reach = reachOf(state, game, account === 0 ? balanceOrWelcome(state, 0) : 0);
  const priced = held?.priced ?? game;
  const { odds: shown, cap: wholeCap } = priceOf(priced, strategy, position, reach);
  if (shown === 0) return { code: "outcome_not_offered", outcome: plainBetOf(state, bet).outcome };
  const { tick } = game.text.pricing;
  if (bet.odds % tick !== 0 || bet.odds < ODDS_SCALE + tick) return { code: "invalid_odds", tick };
  // The odds lock tests the odds of this whole stake, so a bet never gets odds that the bettor did not accept.
  const odds = trusted<Odds>(oddsFor(game, strategy, position, stake, shown));
  if (!takes(bet, odds)) {
    return { code: "odds_changed", currentOdds: odds === 0 ? null : odds, version: game.version };
  }
  // A held bet takes its share of what the game's limit allows, because its owner can lower the house's free money.
  let cap = isHeld
    ? Math.min(wholeCap, capFor(state, account, priceOf(priced, strategy, position).cap))
    : capFor(state, account, wholeCap);
  if (!isHeld) for (const hook of hooks.capBet) cap = hook(state, bet, game, shown, odds, cap, at);
  if (odds === 0) return { code: "stake_above_cap", cap: trusted<MinorUnits>(cap) };
  const payout = payoutOf(stake, odds);
  if (payout <= stake || stake < stakeMinOf(state, game) || isUnderpaid(game, odds))
    return tooSmall(state, game, position, stake);
  if (stake > cap) return { code: "stake_above_cap", cap: trusted<MinorUnits>(cap) };
  const promise = strategy.pool ? stake : payout;
  const slack = slackOn(game, position, reach);
  // The cap already implies this test. It is repeated so that a bug in a strategy cannot break the margin.
  if (promise - stake > slack) return { code: "stake_above_cap", cap: trusted<MinorUnits>(cap) };
  if (!isHeld) {
    for (const hook of hooks.refuseStake) {
      const refusal = hook(state, account, stake, at);
      if (refusal !== undefined) return refusal;
    }
  }
  // Only a correction or a chargeback can have taken a stake that was held.
  const funds = isHeld ? state.balanceOf(account) : spendableOf(state, account);
  if (funds < stake) return tooLittleToStake(state, account);
  if (state.isFull) return { code: "stake_above_cap", cap: trusted<MinorUnits>(0) };
  return { game, odds, promise };
}

/** How much of an outcome's cap one bet of this account may take. */
export function capFor(state: KernelState, account: number, cap: number): number {
  let terms: StakeTerms | undefined;
  for (const hook of state.hooks.stakeTerms) terms ??= hook(state, account);
  const shareBp = terms?.shareBp ?? state.rules?.shareBp ?? BASIS_POINTS;
  const share = shareBp === BASIS_POINTS ? cap : Math.floor((cap * shareBp) / BASIS_POINTS);
  return terms?.stakeMax === undefined ? share : Math.min(terms.stakeMax, share);
}

export function tooSmall(
  state: KernelState,
  game: GameRecord,
  position: number,
  stake: MinorUnits,
): Rejection {
  const underpaid = !isUnderpaid(game, priceOf(game, strategyOf(game), position).odds)
    ? 0
    : largestStake(AMOUNT_MAX, (each) =>
        isUnderpaid(game, oddsFor(game, strategyOf(game), position, each, ODDS_MAX)),
      );
  const stakeMin = trusted<MinorUnits>(
    Math.max(stakeMinOf(state, game), underpaid === 0 ? 0 : underpaid + 1),
  );
  return { code: "stake_too_small", stake, ...(stake < stakeMin ? { stakeMin } : {}) };
}

/** A prediction market owes such a stake more than the longest odds, so the position would sell for less than its cost. */
function isUnderpaid({ text }: GameRecord, odds: number): boolean {
  return odds === ODDS_MAX && text.isQuestion === true && text.pricing.strategy === "lmsr";
}

function stakeMinOf({ rules }: KernelState, { text }: GameRecord): number {
  return text.pricing.stakeMin ?? rules?.stakeMin ?? 0;
}

/** The odds lock: whether the bettor takes the current odds. */
function takes({ accept, odds, minOdds }: NumberedBet, current: number): boolean {
  if (accept === 0) return current === odds;
  return accept === 1 ? current >= odds : current >= minOdds;
}
