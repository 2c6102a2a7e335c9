// A bet as its owner sees it.
import {
  type AcceptedOutcome,
  type BetDetailView,
  type BetView,
  type PartsSold,
  type Book,
  ODDS_SCALE,
  poolDividendOf,
  potentialReturnOf,
  type WaitingBetView,
} from "@quorumbook/betting-core";
import { poolOf } from "@quorumbook/betting-core/internal";
import { oddsToWire } from "../../contract/odds.ts";
import { timeToWire } from "../../contract/times.ts";
import { betGameAnswer } from "../games/game-answer.ts";
import type { PlacedAnswer } from "./schemas.ts";
import { type BetAnswer, type BetDetailAnswer, type WaitingAnswer } from "./schemas.ts";

export function betAnswer(bet: BetView): BetAnswer {
  const answer: BetAnswer = {
    id: bet.id,
    gameId: bet.gameId,
    outcome: bet.outcome,
    stake: bet.stake,
    odds: oddsToWire(bet.odds),
    potentialPayout: bet.potentialPayout,
    status: bet.status,
    payout: bet.payout,
    placedAt: timeToWire(bet.placedAt),
    index: bet.index,
  };
  if (bet.grade !== undefined) answer.grade = bet.grade;
  if (bet.deduction !== undefined) answer.deduction = bet.deduction;
  if (bet.replaces !== undefined) answer.replaces = bet.replaces;
  if (bet.replacedBy !== undefined) answer.replacedBy = bet.replacedBy;
  if (bet.keyId !== undefined) answer.keyId = String(bet.keyId);
  if (bet.underReview) answer.underReview = true;
  if (bet.corrections !== undefined)
    answer.corrections = bet.corrections.map(({ at, amount, reason }) => ({
      at: timeToWire(at),
      amount,
      reason,
    }));
  return bet.cashOuts === undefined ? answer : { ...answer, ...partsSoldAnswer(bet) };
}

export function partsSoldAnswer({
  stakeLeft,
  potentialPayoutLeft,
  cashOuts,
}: PartsSold): Pick<BetAnswer, keyof PartsSold> {
  if (stakeLeft === undefined || potentialPayoutLeft === undefined || cashOuts === undefined) return {};
  return {
    stakeLeft,
    potentialPayoutLeft,
    cashOuts: cashOuts.map((each) => ({ ...each, at: timeToWire(each.at) })),
  };
}

/** The answer has the bet as it was taken, and its game as it is now. */
export function placedAnswer({ bet, balance, seq }: AcceptedOutcome<"placeBet">, book: Book): PlacedAnswer {
  const game = book.game(bet.gameId);
  if (game === undefined) throw new Error(`the game ${bet.gameId} of a bet is not in the book`);
  return { bet: betAnswer(bet), balance, seq, game: betGameAnswer(game) };
}

export function betDetailAnswer(bet: BetDetailView, book: Book): BetDetailAnswer {
  const answer = { ...betAnswer(bet), question: bet.question, label: bet.label, gameStatus: bet.gameStatus };
  if (bet.status !== "open") return answer;
  const pool = poolOf(book, bet);
  if (pool === undefined && bet.deduction === undefined) return answer;
  return {
    ...answer,
    potentialReturn: potentialReturnOf({ ...bet, pool }),
    ...(pool && { dividend: poolDividendOf(pool) / ODDS_SCALE }),
  };
}

export function waitingAnswer({
  decideAt,
  gameId,
  outcome,
  stake,
  odds,
}: WaitingBetView): WaitingAnswer["waiting"] {
  return { decideAt: timeToWire(decideAt), gameId, outcome, stake, odds: oddsToWire(odds) };
}

/** Returns the `Retry-After` of a bet that waits: the seconds until a repeat gets the decision. */
export function secondsToDecision({ decideAt }: Pick<WaitingBetView, "decideAt">, now: number): string {
  return String(Math.max(1, Math.ceil((decideAt - now) / 1000)));
}
