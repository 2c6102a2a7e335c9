// Takes an outcome out of one game, such as a runner that does not start. Bets on it are void. Their stakes covered
// payouts on other outcomes, so the margin is tested again. O(outcomes); a deduction reads each bet of the game.

import type { BookState } from "../../all-features/book-state.ts";
import { type Layout, number, optional } from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { type GameId, outcomeKey, trusted, type UserId } from "../../kernel/base/units.ts";
import type { Explained } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import {
  copyGame,
  type GameRecord,
  placesIn,
  STOP,
  type Withdrawal,
} from "../../kernel/games/game-record.ts";
import { reachOf } from "../../kernel/games/margin.ts";
import { positionsLeft } from "../../kernel/games/market-prices.ts";
import { oddsChanged } from "../../kernel/games/odds-changed.ts";
import { bearableLossOf, excessOf } from "../../kernel/games/risk.ts";
import { standingOn } from "../../kernel/games/standing.ts";
import { stopGame } from "../../kernel/games/stops.ts";
import { safeMarginOf } from "../../kernel/pricing/sure-win.ts";
import { takeOutcomeOut } from "../../kernel/settlement/change-sums.ts";
import { DEDUCTION_MAX, isDeduction } from "../../kernel/settlement/deduction.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import { overridden } from "../../kernel/settlement/overridden.ts";
import { noteRuling } from "../../kernel/settlement/rulings.ts";
import { settleBets } from "../../kernel/settlement/settle-bets.ts";
import { sumPayouts } from "../../kernel/settlement/sum-payouts.ts";
import { isGradedByOrder } from "../../markets/market-kind.ts";
import { requote } from "../fixtures/requote.ts";
import { stopMarket } from "../stopping/market-stops.ts";

/** What an admin says about a withdrawal. */
export interface WithdrawalRequest extends Explained {
  readonly reason: string;
  /** Proceeds even if a game may then cost the house more than its margin. */
  readonly force?: boolean;
  /** Percent taken off the winnings of earlier bets: a multiple of 5 up to 90, or by the odds of the outcome. */
  readonly deduction?: number | "rule4";
}

export interface WithdrawalPlan {
  readonly withdrawal: Withdrawal;
  /** A copy of the game as the withdrawal would leave it. */
  readonly after: GameRecord;
  /**
   * By how much the game could then lose more than it may. In a book that refuses unsafe pricing, also by how much the
   * margin would be too wide for the outcomes that are left.
   */
  readonly excess: number;
  readonly beyondMargin: number;
}

/** A percent is written as a number, and `rule4` as no number. */
export const deductionLayout: Layout<number | "rule4"> = {
  write: (to, value) => optional(number).write(to, value === "rule4" ? undefined : value),
  read: (from) => optional(number).read(from) ?? "rule4",
};

/** Whether a withdrawal would leave nothing to bet on. Of markets, only an outright can go on without a participant. */
export function hasTooFew(game: GameRecord): boolean {
  return !isGradedByOrder(game.trading?.kind) || positionsLeft(game).length <= placesIn(game) + 1;
}

export function takesDeductions({ text }: GameRecord): boolean {
  return ["quoted", "ratio/pre", "ratio/post"].includes(text.pricing.strategy);
}

export function deductionFault(percent: number): Rejection | undefined {
  return isDeduction(percent)
    ? undefined
    : invalid("deduction", `must be a multiple of 5 up to ${DEDUCTION_MAX}, or "rule4"`);
}

/**
 * Works out a withdrawal without changing the book.
 *
 * @param deduction in percent
 * @param spent house money that the margins of other games take first
 */
export function planWithdrawal(
  state: BookState,
  game: GameRecord,
  outcome: number,
  deduction: number,
  spent = 0,
): WithdrawalPlan {
  const { index, at, counters } = state;
  const reach = reachOf(state, game, spent);
  const withdrawal = { outcome, index, at, forced: false, ...(deduction === 0 ? {} : { deduction }) };
  const after = copyGame(game, game.generation);
  takeOutcomeOut(after, withdrawal);
  if (deduction > 0) sumLiabilities(state, after);
  const tooWide = counters.refuseUnsafePricing ? tooWideFor(after) - tooWideFor(game) : 0;
  const excess = Math.max(tooWide, excessOf(game, after, Math.min(reach, bearableLossOf(state, game))));
  return { withdrawal, after, excess, beyondMargin: excessOf(game, after, reach) };
}

/** Carries the plan out, and writes the game's audit row. The caller sends `bookChanged`. */
export function withdrawFrom(
  state: BookState,
  game: GameRecord,
  plan: WithdrawalPlan,
  { actor, reason, publicReason }: WithdrawalRequest & { readonly actor: UserId },
): void {
  const { withdrawal, excess, beyondMargin } = plan;
  const { outcome } = withdrawal;
  const bets = game.betCounts[outcome] as number;
  const refunded = standingOn(game, outcome);
  const changed = dropOutcome(state, game, plan);
  const shown = state.version >= SINCE.privateWithdrawals ? publicReason : reason;
  // The other prices of a quoted game are too long now.
  if (changed.quotes !== null) {
    if (state.version >= SINCE.stops) stopMarket(state, changed, "nonRunner", actor, shown);
    else stopGame(state, changed, "suspended", STOP.hand, shown);
  }
  if (bets > 0) settleBets(state, changed, null, { type: "withdrawn", outcome }, refunded);
  else if (state.multipleGames.get(changed.text.id) !== undefined)
    noteRuling(state, changed.text.id, null, { type: "withdrawn", outcome });
  state.note("withdrawOutcome", {
    actor,
    gameId: trusted(game.text.id),
    reason,
    before: { outcome: outcomeKey(outcome), status: "offered", bets },
    after: {
      outcome: outcomeKey(outcome),
      status: "withdrawn",
      refunded,
      ...present("deduction", withdrawal.deduction),
      ...overridden(excess, beyondMargin),
    },
  });
}

/** Takes the outcome and its stakes out of the game's sums. */
export function dropOutcome(state: BookState, game: GameRecord, plan: WithdrawalPlan): GameRecord {
  const { withdrawal, after, beyondMargin } = plan;
  const { outcome } = withdrawal;
  const gameId = trusted<GameId>(game.text.id);
  state.counters.escrow -= standingOn(game, outcome);
  const changed = state.games.change(gameId, (record) => {
    takeOutcomeOut(record, { ...withdrawal, forced: beyondMargin > 0 });
    record.liabilities = after.liabilities;
    if (record.quotes !== null) requote(state, record, record.text.virtual.with(outcome, 0));
  });
  state.exposeGame(changed);
  state.events.push(
    { type: "outcomeWithdrawn", gameId, version: changed.version, outcome: outcomeKey(outcome) },
    oddsChanged(state, changed),
  );
  return changed;
}

/** Each payout is rounded by itself, so the sums after a deduction come from the bets. */
function sumLiabilities(state: BookState, game: GameRecord): void {
  const allWon = game.staked.map((): Grade => "won");
  game.liabilities = sumPayouts(state, game, allWon).map((sum) => sum + (game.cashedOut?.promised ?? 0));
}

/** How much of the game's margin would let bettors win for sure on the outcomes that are left. */
function tooWideFor(game: GameRecord): number {
  const { text } = game;
  const opening = positionsLeft(game).map((position) => text.virtual[position] as number);
  return Math.max(0, text.pricing.margin - safeMarginOf(text.pricing, opening));
}
