// Withdraws an outcome, such as a runner that does not start. Bets on it are void. Their stakes covered payouts on
// other outcomes, so the margin is tested again. O(outcomes); a deduction reads each bet of the game.

import { force, secondField, someGame, twoParts } from "../../base/bytes/first-layouts.ts";
import { fieldsOf, type Layout, number, optional, reason, word } from "../../base/bytes/layout.ts";
import { present } from "../../base/present.ts";
import { invalid } from "../../base/rejected.ts";
import type { Rejection } from "../../base/rejections.ts";
import { type GameId, type MinorUnits, outcomeKey, outcomePosition, trusted } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import type { Body, Declaration } from "../../dispatch/declaration.ts";
import { DEDUCTION_MAX, isDeduction, rule4Deduction } from "../../markets/deduction.ts";
import type { Grade } from "../../markets/grade.ts";
import { safeMarginOf } from "../../pricing/sure-win.ts";
import type { BookState } from "../../state/book-state.ts";
import { quote } from "../../state/odds-history/quote.ts";
import { takeOutcomeOut } from "../../state/payouts/change-sums.ts";
import { reachOf } from "../../state/payouts/margin.ts";
import { positionsLeft, pricesOf } from "../../state/payouts/market-prices.ts";
import { bearableLossOf, excessOf } from "../../state/payouts/risk.ts";
import { isWithdrawn, standingOn } from "../../state/payouts/standing.ts";
import { sumPayouts } from "../../state/payouts/sum-payouts.ts";
import { settleBets } from "../../state/settlements/settle-bets.ts";
import {
  copyGame,
  type GameRecord,
  placesIn,
  STOP,
  type Withdrawal,
} from "../../state/tables/game-record.ts";
import { type GameChanged, gameChanged } from "../../state/views/answers.ts";
import { oddsChanged } from "./odds-changed.ts";
import { overridden } from "./overridden.ts";
import { stopGame } from "./stops.ts";

/** Takes an outcome out of a game that has no result yet: bets on it are void, and at least two others must be left. */
export interface WithdrawOutcome extends Envelope {
  readonly type: "withdrawOutcome";
  readonly gameId: GameId;
  readonly outcome: string;
  readonly reason: string;
  /** Proceeds even if the game may then cost the house more than its margin. */
  readonly force?: boolean;
  /** Percent taken off the winnings of earlier bets: a multiple of 5 up to 90, or by the odds of the outcome. */
  readonly deduction?: number | "rule4";
}

/** A percent is written as a number, and `rule4` as no number. */
const deductionLayout: Layout<number | "rule4"> = {
  write: (to, value) => optional(number).write(to, value === "rule4" ? undefined : value),
  read: (from) => optional(number).read(from) ?? "rule4",
};
const deductionOrNone = secondField(deductionLayout);

export const withdrawOutcome: Declaration<WithdrawOutcome, GameChanged> = {
  type: "withdrawOutcome",
  since: 1,
  actor: "any",
  body: twoParts<
    Body<WithdrawOutcome>,
    Omit<Body<WithdrawOutcome>, "deduction">,
    Pick<WithdrawOutcome, "deduction">
  >(
    fieldsOf({ gameId: someGame, outcome: word, reason, force }),
    fieldsOf({ deduction: deductionOrNone }),
    ({ deduction }) => deduction !== undefined,
  ),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ gameId }) => [{ gameId }],

  decide(state, command) {
    if (state.draws.get(command.gameId) !== undefined) return { code: "drawn_game" };
    const { gameId, reason, force = false } = command;
    const type = "withdrawOutcome";
    const game = state.games.get(gameId);
    if (game === undefined) return { code: "game_not_found", gameId };
    const outcome = outcomePosition(command.outcome);
    if (outcome < 0 || outcome >= game.staked.length) {
      return { code: "unknown_outcome", outcome: command.outcome };
    }
    if (isWithdrawn(game, outcome)) return 0;
    if (game.result !== null) return { code: "wrong_status", gameStatus: game.status };
    const wrong = faultOf(game, outcome, command);
    if (wrong !== undefined) return wrong;
    const { after, withdrawal, excess, beyondMargin } = planWithdrawal(state, game, command);
    if (excess > 0 && !force) {
      return { code: "margin_exceeded", excess: trusted<MinorUnits>(excess) };
    }

    const bets = game.betCounts[outcome] as number;
    const refunded = standingOn(game, outcome);
    const changed = state.games.change(gameId, (record) => {
      takeOutcomeOut(record, { ...withdrawal, forced: beyondMargin > 0 });
      record.liabilities = after.liabilities;
      if (record.quotes !== null) quote(state, record, record.text.virtual.with(outcome, 0));
    });
    state.counters.escrow -= refunded;
    state.exposeGame(changed);
    const { version } = changed;
    state.events.push(
      { type: "outcomeWithdrawn", gameId, version, outcome: outcomeKey(outcome) },
      oddsChanged(state, changed),
    );
    // The other prices of a quoted game are too long now.
    if (changed.quotes !== null) stopGame(state, changed, "suspended", STOP.hand, reason);
    if (bets > 0) settleBets(state, changed, null, { type: "withdrawn", outcome }, refunded);
    state.note(type, {
      actor: command.actor,
      gameId,
      reason,
      before: { outcome: command.outcome, status: "offered", bets },
      after: {
        outcome: command.outcome,
        status: "withdrawn",
        refunded,
        ...present("deduction", withdrawal.deduction),
        ...overridden(excess, beyondMargin),
      },
    });
    state.emitBook();
    return 1;
  },

  answer: gameChanged,

  refusal(state, command, code) {
    const { gameId, outcome } = command;
    if (code === "unknown_outcome") return { code, outcome };
    const game = state.games.get(gameId);
    if (code !== "margin_exceeded" || game === undefined) return undefined;
    const isGone = isWithdrawn(game, outcomePosition(outcome));
    return { code, excess: trusted(isGone ? 0 : planWithdrawal(state, game, command).excess) };
  },
};

function faultOf(
  game: GameRecord,
  outcome: number,
  { deduction = 0 }: WithdrawOutcome,
): Rejection | undefined {
  if ((game.desk?.kind?.type ?? "outright") !== "outright") {
    return invalid("outcome", "cannot be withdrawn: of markets, only an outright can lose an outcome");
  }
  const least = placesIn(game) + 1;
  if (positionsLeft(game).length <= least)
    return invalid("outcome", `must leave ${least === 2 ? "two" : least} others`);
  if (deduction === 0) return undefined;
  if (!["quoted", "ratio/pre", "ratio/post"].includes(game.text.pricing.strategy)) {
    return invalid("deduction", "is for games priced by quoted, ratio/pre or ratio/post");
  }
  if (deduction === "rule4") {
    return pricesOf(game).odds[outcome] === 0
      ? invalid("deduction", "rule4 needs odds, and the outcome has none; give a percent")
      : undefined;
  }
  return isDeduction(deduction)
    ? undefined
    : invalid("deduction", `must be a multiple of 5 up to ${DEDUCTION_MAX}, or "rule4"`);
}

interface WithdrawalPlan {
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

export function planWithdrawal(state: BookState, game: GameRecord, command: WithdrawOutcome): WithdrawalPlan {
  const { index, at, counters } = state;
  const outcome = outcomePosition(command.outcome);
  const deduction =
    command.deduction === "rule4"
      ? rule4Deduction(pricesOf(game).odds[outcome] as number)
      : (command.deduction ?? 0);
  const withdrawal = { outcome, index, at, forced: false, ...(deduction === 0 ? {} : { deduction }) };
  const after = copyGame(game, game.generation);
  takeOutcomeOut(after, withdrawal);
  if (deduction > 0) sumLiabilities(state, after);
  const tooWide = counters.refuseUnsafePricing ? tooWideFor(after) - tooWideFor(game) : 0;
  const excess = Math.max(tooWide, excessOf(game, after, bearableLossOf(state, game)));
  return { withdrawal, after, excess, beyondMargin: excessOf(game, after, reachOf(state, game)) };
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
