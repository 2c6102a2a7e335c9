// Sums what a result pays by one pass over a game's bets. Each payout is rounded by itself, so deductions, exact pools and
// parts such as 2/3 cannot be computed from the game's sums.

import { payoutOf } from "../base/money.ts";
import { mulDiv } from "../base/numbers/mul-div.ts";
import { trusted } from "../base/units.ts";
import type { GameRecord } from "../games/game-record.ts";
import { isWithdrawn, standingStakeOf } from "../games/standing.ts";
import type { KernelState } from "../state.ts";
import { DEDUCTION_MAX } from "./deduction.ts";
import { afterDeduction, type Grade, partOf } from "./grade.ts";
import { shareOf } from "./payout-rule.ts";

/** A grade pays ⌊(stake × first + payout × second) / third⌋. */
const WEIGHTS: Readonly<Partial<Record<Grade, readonly number[]>>> = {
  won: [0, 1, 1],
  lost: [0, 0, 1],
  void: [1, 0, 1],
  halfWon: [1, 1, 2],
  halfLost: [1, 0, 2],
};

/** What the standing bets on each outcome of a game at fixed odds get. O(bets of the game). */
export function sumPayouts(state: KernelState, game: GameRecord, grades: readonly Grade[]): number[] {
  return sumByWeights(
    state,
    game,
    grades.flatMap((grade) => WEIGHTS[grade] ?? [0].concat(partOf(grade) ?? [])),
  );
}

/** What the standing bets on each outcome of a pool get. O(bets of the game). */
export function sumShares(state: KernelState, game: GameRecord, winners: readonly number[]): number[] {
  const weightsOf = (position: number): number[] => {
    const { paid, per } = shareOf(game, winners, position);
    return [winners.includes(position) ? paid : 0, 0, per];
  };
  return sumByWeights(state, game, [...game.staked.keys()].flatMap(weightsOf));
}

function sumByWeights(state: KernelState, game: GameRecord, given: readonly number[]): number[] {
  const { bets, departures } = state;
  const weights = Float64Array.from(given);
  const sums = new Float64Array(game.staked.length);
  // Bets are visited newest first, so the sorted lists of departures and withdrawals are read backwards.
  const moved = Float64Array.from(new Set(departures.ofGame(game.text.id).map(({ bet }) => bet))).sort();
  const { withdrawn } = game;
  let movedLeft = moved.length;
  let withdrawalsLeft = withdrawn.length;
  let percent = 0;
  bets.eachOfGame(game.lastBet, (bet, position, placed, odds) => {
    let stake = placed;
    if (movedLeft > 0 && moved[movedLeft - 1] === bet) {
      movedLeft--;
      stake = standingStakeOf(state, bet);
    }
    while (withdrawalsLeft > 0 && bets.index.get(bet) < (withdrawn[withdrawalsLeft - 1]?.index ?? 0)) {
      percent = Math.min(DEDUCTION_MAX, percent + (withdrawn[--withdrawalsLeft]?.deduction ?? 0));
    }
    const payout = afterDeduction(stake, payoutOf(trusted(stake), trusted(odds)), percent);
    const at = position * 3;
    const ofStake = weights[at]!;
    const ofPayout = weights[at + 1]!;
    // Only a half win has both weights, and they are 1.
    const amount = (ofStake === 0 ? 0 : stake) + (ofPayout === 0 ? 0 : payout);
    sums[position]! += mulDiv(amount, Math.max(ofStake, ofPayout), weights[at + 2]!);
  });
  return Array.from(sums, (sum, position) => (isWithdrawn(game, position) ? 0 : sum));
}
