// Computes what a result pays, and moves the money when a game gets that result.

import { invariant } from "../base/errors.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import type { Rejection } from "../base/rejections.ts";
import { TAG } from "../base/tags.ts";
import { type MinorUnits, ODDS_SCALE, trusted } from "../base/units.ts";
import { type GameRecord, NONE, setTrading } from "../games/game-record.ts";
import {
  type Decision,
  type GameResult,
  resultNumber,
  type Ruling,
  winnersOf,
} from "../games/game-result.ts";
import { limitOf } from "../games/margin.ts";
import { strategyOf } from "../games/market-prices.ts";
import { lossToCover } from "../games/risk.ts";
import {
  heldStakes,
  promisedOn,
  standingOn,
  standingStakeOf,
  standingStakes,
  stands,
} from "../games/standing.ts";
import { dividendOf } from "../pricing/tote.ts";
import type { KernelState } from "../state.ts";
import type { SettlementView } from "../views.ts";
import { gradesUnder, resultOf, sameResult } from "./decision.ts";
import type { Grade } from "./grade.ts";
import { hasDeductions, isRefunded, payoutUnder } from "./payout-rule.ts";
import { settleBets } from "./settle-bets.ts";
import { sumPayouts, sumShares } from "./sum-payouts.ts";

/** What settling by that decision pays. */
export function settlementOf(state: KernelState, game: GameRecord, decision: GameResult): SettlementView {
  const paid = paidUnder(state, game, decision);
  return {
    winners: winnersOf(decision).reduce((sum, winner) => sum + (game.betCounts[winner] as number), 0),
    paid: trusted<MinorUnits>(paid),
    bookResult: trusted<MinorUnits>(heldStakes(game) - paid),
  };
}

/**
 * Returns by how much the house's loss exceeds the game's limit. Only a correction can do that, if bets were voided
 * under the old result.
 */
export function lossBeyondMargin(game: GameRecord, bookResult: number): number {
  return Math.max(0, -bookResult - limitOf(game));
}

/** What the standing bets of a game get under a ruling. */
export function paidUnder(state: KernelState, game: GameRecord, result: Ruling | null): number {
  if (result === null) return 0;
  if (result.type === "withdrawn") return standingOn(game, result.outcome);
  if (isRefunded(game, result)) return standingStakes(game);
  const { id } = game.text;
  // An archived game stores what its own result paid, so its bets need not be read.
  if (state.games.isArchived(id))
    return sameResult(game.result, result) ? state.files.game(id).paid : paidByBets(state, game, result);
  if (strategyOf(game).pool)
    return state.large.hasSums(game) && !game.text.isExactPool
      ? sharesOf(state, game, winnersOf(result))
      : sumShares(state, game, winnersOf(result)).reduce((sum, each) => sum + each, 0);
  const grades = gradesUnder(game, result);
  if (game.text.paysPositions && grades.some((grade) => grade.includes("/")))
    return paidByBets(state, game, result);
  const known = grades.map((grade, position) => paidBySums(state, game, position, grade));
  const sums = known.every((each) => each !== undefined) ? known : sumPayouts(state, game, grades);
  return sums.reduce((sum, each) => sum + each, 0);
}

function paidByBets(state: KernelState, game: GameRecord, result: GameResult): number {
  let paid = 0;
  state.bets.eachOfGame(game.lastBet, (bet) => {
    if (stands(state, game, bet)) paid += payoutUnder(state, game, result, bet, standingStakeOf(state, bet));
  });
  return paid;
}

/** Returns what a grade pays on an outcome, in O(1). It is undefined if the bets must be read, as for a part of 2/3. */
function paidBySums(
  { large }: KernelState,
  game: GameRecord,
  position: number,
  grade: Grade,
): number | undefined {
  if (grade === "lost" || game.betCounts[position] === 0) return 0;
  if (grade === "won") return promisedOn(game, position);
  if (grade === "void") return standingOn(game, position);
  if (!large.hasSums(game) || hasDeductions(game)) return undefined;
  const { deadHeats } = large;
  if (grade === "halfWon" || grade === "halfLost")
    return deadHeats.halved(game, position, grade === "halfWon");
  const divisor = Number(grade.slice(2));
  return grade.startsWith("1/") && divisor <= game.staked.length
    ? deadHeats.divided(game, position, divisor)
    : undefined;
}

/** What a pool pays to all stakes on those outcomes. */
function sharesOf(
  { large: { residues } }: KernelState,
  game: GameRecord,
  winners: readonly number[],
): number {
  const { id, pricing } = game.text;
  // A dividend is a multiple of the tick, and the tick divides the scale. So both divisions below are exact.
  const { tick } = pricing;
  let paid = 0;
  for (const winner of winners) {
    const factor = dividendOf(game, winners, winner) / tick;
    paid += residues.sumOfShares(id, winner, game.staked[winner] as number, factor, ODDS_SCALE / tick);
  }
  return paid;
}

/** Returns sixteen hexadecimal digits for a game and a decision. They change when a bet or a leg joins or leaves. */
export function previewHashOf(state: KernelState, game: GameRecord, decision: Decision): string {
  const hasher = state.hasher.start(TAG.preview).word(game.text.id);
  if (decision.type === "winner") hasher.word(decision.winner);
  else hasher.integer(resultNumber(decision));
  const results = new Map([[game.text.id, gradesUnder(game, decision)]]);
  hashBets(hasher, game);
  for (const hook of state.hooks.hashPreview) hook(state, hasher, results);
  return hasher.finish().hex();
}

/** Feeds the hasher with what changes when a bet joins the game or leaves it. */
export function hashBets(hasher: Hasher, game: GameRecord): Hasher {
  hasher.word(game.lastBet);
  for (const liability of game.liabilities) hasher.integer(liability);
  return hasher.integer(game.totalStaked);
}

/** The refusal of a command with a stale preview. */
export function stalePreview(asked: string | undefined, hashNow: () => string): Rejection | undefined {
  const previewHash = asked === undefined ? undefined : hashNow();
  return previewHash === undefined || asked === previewHash
    ? undefined
    : { code: "preview_stale", previewHash };
}

/**
 * Gives a game its first or a corrected result, and moves the money. The caller writes the audit row and emits
 * `bookChanged`.
 *
 * @param gain how much the balances of all bettors grow together
 */
export function giveResult(
  state: KernelState,
  before: GameRecord,
  result: Decision,
  gain: number,
  byFacts = false,
): void {
  const replaced = before.result;
  const { asserts, moneyInside, counters } = state;
  if (asserts) {
    invariant(Number.isSafeInteger(gain), "a result must pay whole minor units");
    // A correction can cost more, if bets were voided under the old result.
    invariant(
      replaced !== null || (gain >= 0 && gain - heldStakes(before) <= lossToCover(before)),
      () => `game ${before.text.id} would pay ${gain}, which its sums do not allow`,
    );
  }
  const game = state.games.change(before.text.id, (record) => {
    record.status = "settled";
    record.reason = null;
    record.result = result;
    record.settledAt = state.at;
    if (record.closedAt === NONE) record.closedAt = state.at;
    setTrading(record, { byFacts });
  });
  state.events.push({
    type: "gameSettled",
    gameId: trusted(game.text.id),
    version: game.version,
    ...resultOf(state, game),
    resettled: replaced !== null,
  });
  settleBets(state, game, replaced, result, gain);
  counters.house -= gain;
  if (replaced === null) retireGame(state, game);
  if (asserts) {
    invariant(state.moneyInside === moneyInside, "a result must neither make nor lose money");
    invariant(game.worstCase === 0 && counters.exposure >= 0, "a game with a result must leave the exposure");
    invariant(counters.openGames >= 0, "a game must be retired only once");
  }
}

/** Ends a command that has given a game its result, another one, or a void. */
export function finishDecision(state: KernelState, { text }: GameRecord): void {
  if (text.isQuestion) for (const hook of state.hooks.questionDecided) hook(state, trusted(text.id));
  state.emitBook();
}

/** Takes a game that is done out of the house's exposure and count, and gives its escrow to the house. */
export function retireGame(state: KernelState, game: GameRecord): void {
  const held = heldStakes(game) + game.text.pricing.margin;
  state.counters.escrow -= held;
  state.counters.house += held;
  state.exposeGame(game);
  state.counters.openGames--;
}
