// What a result pays to a bet: the agreed payout under its grade, or its share of a pool. The bet's row stores none of
// this, so one result settles a million bets at once.

import { BET } from "../base/codes.ts";
import { payoutOf } from "../base/money.ts";
import { mulDiv } from "../base/numbers/mul-div.ts";
import { type MinorUnits, type Odds, ODDS_SCALE, trusted } from "../base/units.ts";
import type { GameRecord } from "../games/game-record.ts";
import { type BetFate, type GameResult, type Ruling, winnersOf } from "../games/game-result.ts";
import { strategyOf } from "../games/market-prices.ts";
import { dividendOf, prizeOf } from "../pricing/tote.ts";
import type { KernelState } from "../state.ts";
import { DEDUCTION_MAX } from "./deduction.ts";
import { earlierPayoutsOf } from "./earlier-payouts.ts";
import { afterDeduction, type Grade, paidFor, statusOfGrade } from "./grade.ts";

/** What a bet adds to its outcome's liability when it is placed. */
export function promiseOf(game: GameRecord, stake: number, odds: number): number {
  return strategyOf(game).pool ? stake : agreedPayout(stake, odds);
}

/** What so much of a bet's stake counts for in its outcome's liability: its promise after deductions. */
export function liabilityOf({ bets }: KernelState, game: GameRecord, bet: number, stake: number): number {
  const promise = promiseOf(game, stake, bets.odds.get(bet));
  if (game.withdrawn.length === 0) return promise;
  return afterDeduction(stake, promise, deductionOn(game, bets.outcome.get(bet), bets.index.get(bet)));
}

/** The percent that withdrawals take off the winnings of a bet or a leg, between two log indexes. */
export function deductionOn(
  { withdrawn }: GameRecord,
  position: number,
  placedIndex: number,
  lastIndex = Number.POSITIVE_INFINITY,
): number {
  let sum = 0;
  for (const { outcome, index, deduction = 0 } of withdrawn) {
    if (index > lastIndex) break;
    if (outcome === position) return 0;
    if (index > placedIndex) sum += deduction;
  }
  return Math.min(DEDUCTION_MAX, sum);
}

export function hasDeductions({ withdrawn }: GameRecord): boolean {
  return withdrawn.some(({ deduction }) => deduction !== undefined);
}

/** The grade that a ruling gives to an outcome. A withdrawal is asked about its own outcome only. */
export function gradeUnder(ruling: Ruling, position: number): Grade {
  if (ruling.type === "graded") return ruling.grades[position] as Grade;
  if (ruling.type === "winner") return ruling.winner === position ? "won" : "lost";
  if (ruling.type !== "shared") return "void";
  return ruling.winners.includes(position) ? `1/${ruling.winners.length}` : "lost";
}

/** The status code of a bet with this fate. */
export function statusUnder(game: GameRecord, fate: BetFate | null, position: number): number {
  switch (fate?.type) {
    case undefined:
      return BET.open;
    case "cashOut":
      return BET.cashedOut;
    case "withdrawn":
      return fate.outcome === position ? BET.void : BET.open;
    case "void":
    case "push":
      return BET.void;
    case "winner":
      if (isRefunded(game, fate)) return BET.void;
      return fate.winner === position ? BET.won : BET.lost;
    case "shared":
      if (isRefunded(game, fate)) return BET.void;
      return fate.winners.includes(position) ? BET.won : BET.lost;
    case "graded":
      return BET[statusOfGrade(fate.grades[position] as Grade)];
    default:
      return fate satisfies never;
  }
}

/** How the bets on one outcome are paid. */
export type PayoutRule = {
  /** The code of the status that these bets get. */
  readonly status: number;
} & (
  | { readonly pays: "nothing" | "stake" | "agreed" }
  /** A pool pays `paid` for every `per` of stake. */
  | { readonly pays: "share"; readonly paid: number; readonly per: number }
  /** With halves, parts and deductions, each bet's payout is rounded by itself, or with its position. */
  | { readonly pays: "graded"; readonly grade: Grade; readonly game: GameRecord }
);

/** Returns how the bets on an outcome are paid under a fate. Callers look it up once for many bets. */
export function payoutRuleOf(game: GameRecord, fate: BetFate | null, position: number): PayoutRule {
  const status = statusUnder(game, fate, position);
  if (fate === null || fate.type === "cashOut" || status === BET.open) return { status, pays: "nothing" };
  if (status === BET.void) return { status, pays: "stake" };
  const grade = gradeUnder(fate, position);
  if (grade === "lost") return { status, pays: "nothing" };
  if (strategyOf(game).pool) return { status, pays: "share", ...shareOf(game, winnersOf(fate), position) };
  return grade === "won" && !hasDeductions(game)
    ? { status, pays: "agreed" }
    : { status, pays: "graded", grade, game };
}

/** What a pool pays on one of its winners: its dividend, or the exact ratio. */
export function shareOf(
  game: GameRecord,
  winners: readonly number[],
  winner: number,
): { readonly paid: number; readonly per: number } {
  const own = game.staked[winner] as number;
  return game.text.isExactPool && own > 0
    ? { paid: own + prizeOf(game, winners), per: own }
    : { paid: dividendOf(game, winners, winner), per: ODDS_SCALE };
}

/** What so much of a bet's stake gets under this rule. */
export function paidByRule(state: KernelState, rule: PayoutRule, bet: number, stake: number): number {
  const { bets } = state;
  if (rule.pays !== "graded") return paidOnStake(rule, stake, bets.odds.get(bet), 0);
  const deduction = deductionOn(rule.game, bets.outcome.get(bet), bets.index.get(bet));
  return paidOnStake(rule, stake, bets.odds.get(bet), deduction, roundedWith(state, rule, bet));
}

/** The payouts of older tickets with which this rule rounds the bet's own. */
export function roundedWith(state: KernelState, rule: PayoutRule, bet: number): number {
  const isOfPosition = rule.pays === "graded" && rule.game.text.paysPositions && rule.grade.includes("/");
  return isOfPosition ? earlierPayoutsOf(state, bet, liabilityOf) : 0;
}

/**
 * What a stake gets under this rule, itself included; 0 if it is open or lost.
 *
 * @param deduction in percent
 * @param earlier see `roundedWith`
 */
export function paidOnStake(
  rule: PayoutRule,
  stake: number,
  odds: number,
  deduction: number,
  earlier = 0,
): number {
  switch (rule.pays) {
    case "nothing":
      return 0;
    case "stake":
      return stake;
    case "agreed":
      return agreedPayout(stake, odds);
    case "graded":
      return paidFor(rule.grade, stake, agreedPayout(stake, odds), deduction, earlier);
    case "share":
      return mulDiv(stake, rule.paid, rule.per);
    default:
      return rule satisfies never;
  }
}

/** What so much of a bet's stake gets with this fate. */
export function payoutUnder(
  state: KernelState,
  game: GameRecord,
  fate: BetFate | null,
  bet: number,
  stake: number,
): number {
  return paidByRule(state, payoutRuleOf(game, fate, state.bets.outcome.get(bet)), bet, stake);
}

/** Whether a result returns all stakes. A pool does so if no bet is on a winner. */
export function isRefunded(game: GameRecord, result: GameResult): boolean {
  if (result.type === "void" || result.type === "push") return true;
  return strategyOf(game).pool && winnersOf(result).every((winner) => game.staked[winner] === 0);
}

/** Whether the game is a question whose stakes go back under this result. None of its cash-outs counts then. */
export function isCalledOffQuestion(game: GameRecord, result: GameResult | null = game.result): boolean {
  return game.text.isQuestion === true && result !== null && isRefunded(game, result);
}

/** The most that all bets get if this outcome wins. For a pool it is the sum before rounding. */
export function liabilityIf(game: GameRecord, winner: number): number {
  if (!strategyOf(game).pool) return game.liabilities[winner] as number;
  if (isRefunded(game, { type: "winner", winner })) return game.totalStaked;
  const { paid, per } = shareOf(game, [winner], winner);
  return mulDiv(game.staked[winner] as number, paid, per);
}

function agreedPayout(stake: number, odds: number): number {
  return payoutOf(trusted<MinorUnits>(stake), trusted<Odds>(odds));
}
