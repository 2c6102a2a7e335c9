// Posts the moves of singles. This is the only way in which a stake leaves its game before the result, or comes back.

import { BET, CAUSE } from "../../kernel/base/codes.ts";
import { present } from "../../kernel/base/present.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { gainOfMove, presentRuleOf } from "../due/moves.ts";
import { countMove } from "../../kernel/settlement/change-sums.ts";
import { paidByRule } from "../../kernel/settlement/payout-rule.ts";
import { postedCashOutsOf } from "../../kernel/games/standing.ts";
import { countOf, countSingle, dayOf, decidedAtOf } from "../results/count-result.ts";
import { closingCause } from "../../kernel/settlement/settlement.ts";
import {
  comesBack,
  isVoid,
  type Move,
  priceOfMove,
  type SingleCashOut,
  stakeOfMove,
} from "../../kernel/bets/bet-history.ts";
import type { DepartureRecord } from "../../kernel/bets/departures-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { betView } from "../../kernel/bets/bet-view.ts";
import { movedOddsOfBet } from "../purses/older-gain-rules/moved-odds.ts";
import { noteSale } from "../purses/purses.ts";
import { reviewsWins, reviewWin, winOfBet } from "../purses/older-gain-rules/review-wins.ts";

/** What the record of a move is to say besides the move. */
export interface MoveMarks extends Pick<DepartureRecord, "forced" | "replacedBy" | "original"> {
  /** The customer may read this. */
  readonly reason?: string | undefined;
  /** A real start is the cause, so its correction can end a void. */
  readonly byStart?: true | undefined;
}

/**
 * Posts moves of one game without any test, and tells their owners. The caller has grown the margin before, and reports
 * the game afterwards.
 *
 * @param versions by how much the game's version rises, which is part of the digest
 */
export function postMoves(
  state: BookState,
  id: number,
  moves: readonly Move[],
  marks: MoveMarks,
  versions: number,
): GameRecord {
  const game = state.games.amend(id, (record) => {
    for (const move of moves) countMove(state, record, move);
    record.version += versions;
  });
  const lastMoves = new Map(moves.map((move) => [move.bet, move]));
  for (const move of [...moves.filter(comesBack), ...moves.filter((each) => !comesBack(each))]) {
    bookGain(state, game, gainOfMove(state, game, move));
    postMove(state, game, move, marks);
    if (lastMoves.get(move.bet) !== move) continue;
    emitSettled(state, move.bet);
    const isRefund = isVoid(move) && game.result === null;
    if (marks.replacedBy === undefined)
      state.emitBalance(state.ownerOf(move.bet), isRefund ? "refund" : "adjustment");
  }
  return game;
}

/** Takes what a customer gains from the game's escrow, or from the house once the game has a result. */
export function bookGain({ counters }: BookState, game: GameRecord, gain: number): void {
  if (game.result === null) counters.escrow -= gain;
  else counters.house -= gain;
}

/** Writes the owner's side of a move that the game's sums count already. @returns its first ledger row */
export function postMove(state: BookState, game: GameRecord, move: Move, marks: MoveMarks): number {
  const { bet, cashOut } = move;
  const [account, stake, price] = [state.ownerOf(bet), stakeOfMove(move), priceOfMove(move)];
  const hasEnded = presentRuleOf(state, game, bet).status !== BET.open;
  // The first row credits what pending settlements owe to the account, so it comes while their sums are as they were.
  let row: number;
  if (comesBack(move)) row = state.post(account, CAUSE.saleUndone, bet, 0 - price, stake);
  else if (hasEnded) row = state.post(account, CAUSE.adjustment, bet, gainOfMove(state, game, move), 0);
  else row = state.post(account, cashOut === undefined ? CAUSE.refund : CAUSE.payout, bet, price, 0 - stake);

  // A bet that is sold in parts counts as one bet, with the last of them.
  const lastSold = (): number | undefined => postedCashOutsOf(state, bet).at(-1)?.at;
  const wasSoldOutAt = move.before === 0 ? lastSold() : undefined;
  state.large.count(game, bet, -1);
  state.risk.countBet(bet, -1);
  state.departures.append(recordOf(state, game, move, marks, row));
  state.large.count(game, bet, 1);
  state.risk.countBet(bet, 1);
  if (cashOut !== undefined)
    countCashOut(state, game, move, cashOut, move.after === 0 ? lastSold() : wasSoldOutAt);
  if (hasEnded) settleMoved(state, game, move);
  return row;
}

/** Applies the game's result, or a withdrawal, to a stake that has moved since. One that has come to stand is paid. */
export function settleMoved(state: BookState, game: GameRecord, move: Move): void {
  const { bet, before, after } = move;
  const rule = presentRuleOf(state, game, bet);
  const paid = paidByRule(state, rule, bet, after) - paidByRule(state, rule, bet, before);
  const staked = after - before;
  if (comesBack(move)) state.post(state.ownerOf(bet), closingCause(rule), bet, paid, 0 - staked);
  const winOn = (stake: number): number => Math.max(0, paidByRule(state, rule, bet, stake) - stake);
  if (reviewsWins(state)) reviewWin(state, winOfBet(state, bet, staked, winOn(after) - winOn(before)));
  const decidedAt = decidedAtOf(game);
  if (decidedAt === undefined || countOf(rule.status) === 0) return;
  const bets = Math.sign(after) - Math.sign(before);
  countSingle(state, decidedAt, bet, game, { result: paid - staked, staked, bets, sold: 0 });
}

/** Notes a decision of staff in a bet's record. Before version 5, the moves that follow are its only trace. */
export function noteDecision(
  state: BookState,
  bet: number,
  decision: NonNullable<DepartureRecord["decision"]>,
): void {
  const { bets, departures, index, at, version } = state;
  if (version >= SINCE.dueFromFacts)
    departures.append({ bet, game: bets.game.get(bet), index, at, forced: false, decision });
}

export function emitSettled(state: BookState, id: number): void {
  const bet = betView(state, id);
  state.events.push({ type: "betSettled", userId: bet.userId, betId: bet.id, bet });
}

function recordOf(
  state: BookState,
  game: GameRecord,
  move: Move,
  marks: MoveMarks,
  row: number,
): DepartureRecord {
  const { index, at, version } = state;
  const { bet, before, after, cashOut } = move;
  const sale = { price: priceOfMove(move), hedge: cashOut?.hedge ?? [] };
  return {
    bet,
    game: game.text.id,
    index,
    at,
    forced: marks.forced,
    ...(comesBack(move) ? { undoes: sale } : cashOut && { cashOut: sale }),
    ...(game.result !== null && { late: true }),
    ...(isVoid(move) && {
      ...present("replacedBy", marks.replacedBy),
      ...present("original", marks.original),
    }),
    ...present("reason", marks.reason),
    // Only a start makes a void that can end.
    ...(cashOut === undefined && (marks.byStart ?? comesBack(move)) && { byStart: true }),
    ...(version >= SINCE.dueFromFacts && {
      posted: { before, after, row, ...present("cashOut", cashOut?.number) },
    }),
  };
}

/**
 * Counts a cash-out into the sums of the day on which it was made and into the purses, or takes it out.
 *
 * @param soldOutAt the time of the bet's last cash-out, if no stake stood on one side of the move
 */
function countCashOut(
  state: BookState,
  game: GameRecord,
  move: Move,
  cashOut: SingleCashOut,
  soldOutAt: number | undefined,
): void {
  const { bet } = move;
  const { at, stake, price } = cashOut;
  const [account, sign] = [state.ownerOf(bet), comesBack(move) ? -1 : 1];
  // A sale from before version 3 was never in the sums.
  if (sign === 1 || state.results.soldAround(dayOf(at), account) >= stake) {
    const [staked, bets] = [sign * stake, soldOutAt === at ? sign : 0];
    countSingle(state, at, bet, game, { result: sign * price - staked, staked, bets, sold: staked });
    if (soldOutAt !== undefined && soldOutAt !== at)
      countSingle(state, soldOutAt, bet, game, { result: 0, staked: 0, bets: sign, sold: 0 });
  }
  const { id } = game.text;
  noteSale(state, {
    account,
    position: { bet, game: id },
    index: cashOut.index,
    stake,
    wholeStake: state.bets.stake.get(bet),
    games: [id],
    moved: reviewsWins(state) ? movedOddsOfBet(state, bet) : undefined,
    before: sign === 1 ? null : price,
    after: sign === 1 ? price : null,
  });
}
