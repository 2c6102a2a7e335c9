// Sums what grades pay by one pass over a game's bets. Each payout is rounded by itself, so deductions and parts such as
// 2/3 cannot be computed from the game's sums.

import { payoutOf } from "../base/money.ts";
import { trusted } from "../base/units.ts";
import type { GameRecord } from "../games/game-record.ts";
import { isWithdrawn, standingStakeOf } from "../games/standing.ts";
import type { KernelState } from "../state.ts";
import { DEDUCTION_MAX } from "./deduction.ts";
import { afterDeduction, type Grade, partOf } from "./grade.ts";

/** A grade pays ⌊(stake × first + payout × second) / third⌋. Payouts stay below 2e12, so every product is exact. */
const WEIGHTS: Readonly<Partial<Record<Grade, readonly number[]>>> = {
  won: [0, 1, 1],
  lost: [0, 0, 1],
  void: [1, 0, 1],
  halfWon: [1, 1, 2],
  halfLost: [1, 0, 2],
};

/** What the standing bets on each outcome of a game at fixed odds get. O(bets of the game). */
export function sumPayouts(state: KernelState, game: GameRecord, grades: readonly Grade[]): number[] {
  const { bets, departures } = state;
  const weights = Float64Array.from(
    grades.flatMap((grade) => WEIGHTS[grade] ?? [0].concat(partOf(grade) ?? [])),
  );
  const sums = new Float64Array(grades.length);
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
    const whole = stake * (weights[at] as number) + payout * (weights[at + 1] as number);
    sums[position] = (sums[position] as number) + Math.floor(whole / (weights[at + 2] as number));
  });
  return Array.from(sums, (sum, position) => (isWithdrawn(game, position) ? 0 : sum));
}
