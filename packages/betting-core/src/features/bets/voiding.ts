// Voids bets, and says beforehand what that would cost. A voided stake stops covering other bets, so a void can make
// the game cost the house more than its margin.

import { SINCE } from "../../base/versions.ts";
import { freeMoneyOf, growMargin, limitOf, reachOf } from "../../state/payouts/margin.ts";
import { strategyOf } from "../../state/payouts/market-prices.ts";
import { countOf, countResult, decidedAtOf, matchOf } from "../../state/results/count-result.ts";
import { oddsChanged } from "../games/odds-changed.ts";
import { overridden } from "../games/overridden.ts";
import {
  gradeUnder,
  liabilityOf,
  paidByRule,
  payoutUnder,
  promiseOf,
  statusUnder,
  payoutRuleOf,
} from "../../state/payouts/payout-rule.ts";
import { settlementOf } from "../../state/settlements/game-settlement.ts";
import { paidFor } from "../../markets/grade.ts";
import { present } from "../../base/present.ts";
import { betView, betViewAsPlaced } from "../../state/views/bet-view.ts";
import type { Rejection } from "../../base/rejections.ts";
import { bearableLossOf, excessOf, worstCaseOf } from "../../state/payouts/risk.ts";
import { closingCause } from "../../state/settlements/settlement.ts";
import type { BookState } from "../../state/book-state.ts";
import { CAUSE } from "../../base/codes.ts";
import { copyGame, countBet, type GameRecord, NONE } from "../../state/tables/game-record.ts";
import type { GameResult } from "../../state/tables/game-result.ts";
import { type MinorUnits, type Odds, trusted } from "../../base/units.ts";
import type { AuditFacts } from "../../views.ts";
import { AcceptedBet, placeBet } from "./place-bet.ts";

/** Bets that stand on one game. */
export interface Voiding {
  readonly game: GameRecord;
  readonly bets: readonly number[];
  /** If set, each stake is placed again at these odds. */
  readonly odds?: Odds | undefined;
  readonly publicReason?: string | undefined;
}

/** Why no bet of the game can be voided now. */
export function closedToVoids(state: BookState, game: GameRecord): Rejection | undefined {
  const isFinal =
    game.result !== null &&
    (state.version < SINCE.voidsAfterResult || game.status === "voided" || strategyOf(game).pool);
  return isFinal ? { code: "wrong_status", gameStatus: game.status } : undefined;
}

/**
 * Refuses a void once a drawn game is closed. Whoever has the last seed then knows the result, and could void the
 * winning bet.
 */
export function beingDrawn({ draws }: BookState, { text, closedAt }: GameRecord): Rejection | undefined {
  return closedAt !== NONE && draws.get(text.id) !== undefined ? { code: "drawn_game" } : undefined;
}

/** By how much the game would lose more than it may: on its worst outcome, or by its result if it has one. */
export function excessOfVoiding(
  state: BookState,
  voiding: Voiding,
  bearable = bearableLossOf(state, voiding.game),
): number {
  const { game } = voiding;
  if (game.result !== null) return excessUnder(state, voiding, game.result);
  return excessOf(game, gameAfter(state, voiding), bearable);
}

/** A copy of the game with the sums that the voiding would leave. */
function gameAfter(state: BookState, { game, bets, odds }: Voiding): GameRecord {
  const after = copyGame(game, game.generation);
  for (const bet of bets) {
    const [position, stake] = [state.bets.outcome.get(bet), state.bets.stake.get(bet)];
    countBet(after, position, stake, liabilityOf(state, game, bet), -1);
    if (odds !== undefined) countBet(after, position, stake, promiseOf(game, stake, odds), 1);
  }
  return after;
}

function excessUnder(state: BookState, { game, bets, odds }: Voiding, result: GameResult): number {
  let cost = 0;
  for (const bet of bets) {
    const stake = state.bets.stake.get(bet);
    const grade = gradeUnder(result, state.bets.outcome.get(bet));
    cost += odds === undefined ? stake : paidFor(grade, stake, promiseOf(game, stake, odds));
    cost -= payoutUnder(state, game, result, bet);
  }
  const { bookResult } = settlementOf(state, game, result);
  // The margin has gone back to the house, so a loss beyond it comes straight from the house's free money.
  const beyond = Math.min(limitOf(game) + bookResult, freeMoneyOf(state));
  return Math.max(0, cost - Math.max(0, game.text.pricing.margin + bookResult, beyond));
}

/** Voids the bets unless that breaks the margin. @returns what the audit log is to keep of it, or the refusal */
export function voidAll(
  state: BookState,
  voiding: Voiding,
  force = false,
): { readonly before: AuditFacts; readonly after: AuditFacts } | Rejection {
  const { counters, departures, index, at } = state;
  const { game, bets, odds } = voiding;
  const { id } = game.text;
  const excess = excessOfVoiding(state, voiding);
  if (excess > 0 && !force) return { code: "margin_exceeded", excess: trusted(excess) };

  const beyondMargin = excess === 0 ? 0 : excessOfVoiding(state, voiding, reachOf(state, game));
  // The margin grows first. A refund can turn up a customer's debt, which lowers the free money that was just counted.
  if (game.result === null) growMargin(state, game, worstCaseOf(gameAfter(state, voiding)));
  const { house } = counters;
  const late = game.result === null ? undefined : (true as const);
  const changed = state.games.change(id, (record) => {
    for (const bet of bets) {
      countBet(
        record,
        state.bets.outcome.get(bet),
        state.bets.stake.get(bet),
        liabilityOf(state, record, bet),
        -1,
      );
    }
  });
  for (const bet of bets) {
    const account = state.ownerOf(bet);
    const replacedBy = odds === undefined ? undefined : state.bets.count + 1;
    const original =
      odds === undefined || state.version < SINCE.shownCorrections ? undefined : departures.originalOf(bet);
    const rare = {
      ...present("late", late),
      ...present("replacedBy", replacedBy),
      ...present("original", original),
      ...present("reason", voiding.publicReason),
    };
    refund(state, changed, account, bet);
    state.large.remove(changed, bet);
    departures.append({ bet, game: id, index, at, forced: beyondMargin > 0, ...rare });
    emitSettled(state, bet);
    if (odds !== undefined) placeReplacement(state, changed, bet, odds);
    state.emitBalance(account, late === true ? "adjustment" : "refund");
  }
  state.exposeGame(changed);
  state.events.push(oddsChanged(state, changed));
  state.emitBook();
  const after = { refunded: stakesOf(state, bets), ...overridden(excess, beyondMargin) };
  return late === true
    ? { before: { house }, after: { ...after, house: counters.house } }
    : { before: {}, after };
}

export function stakesOf(state: BookState, bets: readonly number[]): MinorUnits {
  return trusted(bets.reduce((sum, bet) => sum + state.bets.stake.get(bet), 0));
}

/** After the result, one adjustment takes back the payout and returns the stake. */
function refund(state: BookState, game: GameRecord, account: number, bet: number): void {
  const stake = state.bets.stake.get(bet);
  if (game.result === null) {
    state.post(account, CAUSE.refund, bet, stake, -stake);
    state.counters.escrow -= stake;
    return;
  }
  const gain = stake - payoutUnder(state, game, game.result, bet);
  state.post(account, CAUSE.adjustment, bet, gain, 0);
  state.counters.house -= gain;
  countLate(state, game, bet, -1);
}

/** Places the stake of a void bet again. After the result the new bet is paid at once. */
function placeReplacement(state: BookState, game: GameRecord, voided: number, odds: Odds): void {
  const account = state.ownerOf(voided);
  const position = state.bets.outcome.get(voided);
  const { gameId, stake, userId, keyId } = betViewAsPlaced(state, voided);
  const request = { gameId, position, stake, keyId, hasKey: false, low: 0, high: 0, fingerprint: 0 };
  const id = placeBet(state, account, request, { game, odds, promise: promiseOf(game, stake, odds) });
  const { bet, balance, seq } = new AcceptedBet(state, id);
  state.events.push({ type: "betPlaced", userId, bet, balance, seq });
  if (game.result === null) return;
  const rule = payoutRuleOf(game, game.result, position);
  const paid = paidByRule(state, rule, id);
  state.post(account, closingCause(rule), id, paid, 0 - stake);
  state.counters.escrow -= stake;
  state.counters.house += stake - paid;
  countLate(state, game, id, 1);
  emitSettled(state, id);
}

/** Adds a bet of a game with a result to the sums by day, or takes it out. */
function countLate(state: BookState, game: GameRecord, bet: number, sign: 1 | -1): void {
  const decidedAt = decidedAtOf(game);
  const bets = sign * countOf(statusUnder(game, game.result, state.bets.outcome.get(bet)));
  if (decidedAt === undefined || bets === 0) return;
  const stake = state.bets.stake.get(bet);
  const result = sign * (payoutUnder(state, game, game.result, bet) - stake);
  countResult(state, decidedAt, state.ownerOf(bet), matchOf(game), {
    result,
    staked: sign * stake,
    bets,
    sold: 0,
  });
}

function emitSettled(state: BookState, id: number): void {
  const bet = betView(state, id);
  state.events.push({ type: "betSettled", userId: bet.userId, betId: bet.id, bet });
}
