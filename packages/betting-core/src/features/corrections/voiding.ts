// Corrects singles, and says beforehand what that would cost. A voided stake stops covering other bets, so a void can make
// the game cost the house more than its margin.

import type { Rejection } from "../../kernel/base/rejections.ts";
import { type MinorUnits, type Odds, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { paidFor } from "../../kernel/settlement/grade.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { gainOfMove } from "../due/moves.ts";
import { gameAfterMoves } from "../../kernel/settlement/change-sums.ts";
import { freeMoneyOf, growMargin, limitOf, marginFor, reachOf } from "../../kernel/games/margin.ts";
import { strategyOf } from "../../kernel/games/market-prices.ts";
import { gradeUnder, promiseOf } from "../../kernel/settlement/payout-rule.ts";
import { bearableLossOf, excessOf, lossToCover } from "../../kernel/games/risk.ts";
import { cashOutGainOf } from "../../kernel/games/standing.ts";
import { noteMoneyOfBet } from "../results/count-in-season.ts";
import { settlementOf } from "../../kernel/settlement/game-settlement.ts";
import { comesBack, type Move, type SingleCashOut } from "../../kernel/bets/bet-history.ts";
import { countBet, type GameRecord, NONE } from "../../kernel/games/game-record.ts";
import type { GameResult } from "../../kernel/games/game-result.ts";
import { betViewAsPlaced } from "../../kernel/bets/bet-view.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import { oddsChanged } from "../../kernel/games/odds-changed.ts";
import { overridden } from "../../kernel/settlement/overridden.ts";
import { AcceptedBet, placeBet } from "../../kernel/bets/place-bet.ts";
import { bookGain, emitSettled, postMoves, settleMoved } from "./post-moves.ts";
import { isSubsidised } from "../subsidies/subsidies-table.ts";

/** What an admin takes back on one game. */
export interface Voiding {
  readonly game: GameRecord;
  /** These bets become void. */
  readonly bets: readonly number[];
  /** These moves post the difference, also for bets that only lose a cash-out. */
  readonly moves: readonly Move[];
  /** If set, the stake of the one bet is placed again at these odds. */
  readonly odds?: Odds | undefined;
  readonly publicReason?: string | undefined;
  /** The bets came after the real start, so a correction of that start can restore them. */
  readonly byStart?: true | undefined;
}

/** Why no bet of the game can be voided now. */
export function closedToVoids(state: BookState, game: GameRecord): Rejection | undefined {
  const isFinal =
    game.result !== null &&
    (state.version < SINCE.voidsAfterResult || game.status === "voided" || strategyOf(game).pool);
  return isFinal ? { code: "wrong_status", gameStatus: game.status } : undefined;
}

/** Whether a span of the game's fixture reaches it. A voided game can still be settled, but a pool's dividend is final. */
export function takesSpans(state: BookState, game: GameRecord): boolean {
  return (
    closedToVoids(state, game) === undefined ||
    (game.status === "voided" && state.version >= SINCE.dueFromFacts)
  );
}

/**
 * Refuses a void once a drawn game is closed. Whoever has the last seed then knows the result, and could void the
 * winning bet.
 */
export function beingDrawn({ draws }: BookState, { text, closedAt }: GameRecord): Rejection | undefined {
  return closedAt !== NONE && draws.get(text.id) !== undefined ? { code: "drawn_game" } : undefined;
}

/**
 * By how much the game would lose more than it may: on its worst outcome, or by its result if it has one.
 *
 * @param spent house money that the same entry takes first, for other games
 */
export function excessOfVoiding(
  state: BookState,
  voiding: Voiding,
  spent = 0,
  bearable = bearableLossOf(state, voiding.game, spent),
): number {
  const { game } = voiding;
  if (game.result !== null) return excessUnder(state, voiding, game.result, spent);
  const after = gameAfter(state, voiding);
  const reach = reachOf(state, game, spent);
  // Undoing a sale at a loss leaves less to cover the gains of the others, should all stakes go back.
  const ofRefunds = game.text.isQuestion
    ? 0
    : Math.min(0, reach + cashOutGainOf(game)) - reach - cashOutGainOf(after);
  return Math.max(excessOf(game, after, bearable), ofRefunds);
}

/** How much the voiding takes from the house: to grow the margin of an open game, or to pay after a result. */
export function spentOnVoiding(state: BookState, voiding: Voiding, spent: number): number {
  const { game } = voiding;
  return game.result === null
    ? marginFor(state, game, lossToCover(gameAfter(state, voiding)), spent) - game.text.pricing.margin
    : Math.max(0, costUnder(state, voiding, game.result));
}

/** A copy of the game with the sums that the voiding would leave. */
function gameAfter(state: BookState, { game, bets, moves, odds }: Voiding): GameRecord {
  const after = gameAfterMoves(state, game, moves);
  if (odds === undefined) return after;
  for (const bet of bets) {
    const stake = state.bets.stake.get(bet);
    countBet(after, state.bets.outcome.get(bet), stake, promiseOf(game, stake, odds), 1);
  }
  return after;
}

/** How much more the customers get after the voiding than the result has paid them. */
function costUnder(state: BookState, { game, bets, moves, odds }: Voiding, result: GameResult): number {
  let cost = moves.reduce((sum, move) => sum + gainOfMove(state, game, move), 0);
  if (odds === undefined) return cost;
  for (const bet of bets) {
    const stake = state.bets.stake.get(bet);
    cost +=
      paidFor(gradeUnder(result, state.bets.outcome.get(bet)), stake, promiseOf(game, stake, odds)) - stake;
  }
  return cost;
}

function excessUnder(state: BookState, voiding: Voiding, result: GameResult, spent: number): number {
  const { game } = voiding;
  const cost = costUnder(state, voiding, result);
  const { bookResult } = settlementOf(state, game, result);
  // The margin has gone back to the house, so a loss beyond it comes straight from the house's free money.
  const beyond = Math.min(limitOf(game) + bookResult, freeMoneyOf(state) - spent);
  return Math.max(0, cost - Math.max(0, game.text.pricing.margin + bookResult, beyond));
}

/** Posts the moves, unless that breaks the margin. @returns what the audit log is to keep of it, or the refusal */
export function voidAll(
  state: BookState,
  voiding: Voiding,
  force = false,
): { readonly before: AuditFacts; readonly after: AuditFacts } | Rejection {
  const { counters, departures } = state;
  const { game, bets, moves, odds, publicReason, byStart } = voiding;
  const refusal = voidingRefusal(state, voiding, force);
  if (refusal !== undefined) return refusal;
  const excess = force ? excessOfVoiding(state, voiding) : 0;

  const beyondMargin = excess === 0 ? 0 : excessOfVoiding(state, voiding, 0, reachOf(state, game));
  // The margin grows first. A refund can turn up a customer's debt, which lowers the free money that was just counted.
  if (game.result === null) growMargin(state, game, lossToCover(gameAfter(state, voiding)));
  const { house } = counters;
  const replaced = odds === undefined ? undefined : bets[0]!;
  const marks = {
    forced: beyondMargin > 0,
    reason: publicReason,
    byStart,
    ...(replaced !== undefined && { replacedBy: state.bets.count + 1 }),
    ...(replaced !== undefined &&
      state.version >= SINCE.shownCorrections && { original: departures.originalOf(replaced) }),
  };
  const undone = cashOutsUndoneBy(moves);
  const changed = postMoves(state, game.text.id, moves, marks, undone.length + 1);
  if (replaced !== undefined) placeReplacement(state, changed, replaced, odds!);
  state.exposeGame(changed);
  state.events.push(oddsChanged(state, changed));
  state.emitBook();
  const after = {
    refunded: stakesOf(state, bets),
    ...(undone.length > 0 && {
      salesUndone: undone.length,
      takenBack: undone.reduce((sum, { price }) => sum + price, 0),
    }),
    ...overridden(excess, beyondMargin),
  };
  return game.result !== null
    ? { before: { house }, after: { ...after, house: counters.house } }
    : { before: {}, after };
}

export function stakesOf(state: BookState, bets: readonly number[]): MinorUnits {
  return trusted(bets.reduce((sum, bet) => sum + state.bets.stake.get(bet), 0));
}

export function cashOutsUndoneBy(moves: readonly Move[]): SingleCashOut[] {
  return moves.filter(comesBack).flatMap(({ cashOut }) => cashOut ?? []);
}

/** Places the stake of a void bet again. After the result the new bet is paid at once. */
function placeReplacement(state: BookState, game: GameRecord, voided: number, odds: Odds): void {
  const account = state.ownerOf(voided);
  const position = state.bets.outcome.get(voided);
  const { gameId, stake, userId, keyId } = betViewAsPlaced(state, voided);
  const request = { gameId, position, stake, keyId, hasKey: false, low: 0, high: 0, fingerprint: 0 };
  const id = placeBet(state, account, request, { game, odds, promise: promiseOf(game, stake, odds) });
  noteMoneyOfBet(state, account, id, 0 - stake);
  const { bet, balance, seq } = new AcceptedBet(state, id);
  state.events.push({ type: "betPlaced", userId, bet, balance, seq });
  if (game.result !== null) {
    const move = { bet: id, before: 0, after: stake, cashOut: undefined };
    settleMoved(state, game, move);
    state.counters.escrow -= stake;
    bookGain(state, game, gainOfMove(state, game, move));
    emitSettled(state, id);
  }
  state.emitBalance(account, game.result === null ? "refund" : "adjustment");
}

export function voidingRefusal(state: BookState, voiding: Voiding, force = false): Rejection | undefined {
  const { game } = voiding;
  // A creator answers for no more than the subsidy. After the result, a void is tested against that result alone.
  const isFunded = isSubsidised(state, game);
  if (isFunded && game.result !== null) return { code: "wrong_status", gameStatus: game.status };
  const excess = force && !isFunded ? 0 : excessOfVoiding(state, voiding);
  return excess > 0 ? { code: "margin_exceeded", excess: trusted(excess) } : undefined;
}
