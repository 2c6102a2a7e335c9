// A bet as its owner sees it.
import type { BetDetailView, BetView, WaitingBetView } from "@quorumbook/betting-core";
import { oddsToWire } from "../../contract/odds.ts";
import { timeToWire } from "../../contract/times.ts";
import type { BetAnswer, BetDetailAnswer, WaitingAnswer } from "./schemas.ts";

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
  if (bet.corrections !== undefined)
    answer.corrections = bet.corrections.map(({ at, amount, reason }) => ({
      at: timeToWire(at),
      amount,
      reason,
    }));
  return answer;
}

export function betDetailAnswer(bet: BetDetailView): BetDetailAnswer {
  return { ...betAnswer(bet), question: bet.question, label: bet.label, gameStatus: bet.gameStatus };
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
