// What a pick gives. Sums are made in tenths of a point, so that they are exact.

import type { Score } from "../../kernel/base/refusal-details.ts";
import { type Contest, winnersOffered } from "./contest.ts";
import { NO_ROUND } from "./picks-tables.ts";
import type { MatchPick, PickResult } from "./points.ts";

export const TENTHS = 10;
export const JOKER_FACTOR = 2;
const ODDS_PER_TENTH = 1_000;

export function tenthsOf(
  contest: Contest,
  { winner, score, through }: MatchPick,
  result: PickResult,
): number {
  const bonus = through !== undefined && through === result.through ? contest.game.through * TENTHS : 0;
  if (score !== undefined) return bonus + pointsOfScore(contest, score, result) * TENTHS;
  return winner !== undefined && result.winners.includes(winner)
    ? bonus + tenthsOfWinner(contest, winner)
    : bonus;
}

/** What stands on the button of this winner. */
export function tenthsOfWinner({ coupon, fixture, game }: Contest, winner: number): number {
  if (coupon.round === NO_ROUND) return game.question * TENTHS;
  if (game.pick === "score") return game.winner * TENTHS;
  const odds = coupon.odds?.[winnersOffered(coupon, fixture).indexOf(winner)];
  if (odds === undefined) return game.unpriced * TENTHS;
  return Math.min(Math.round(odds / ODDS_PER_TENTH), game.cap * TENTHS);
}

function pointsOfScore({ game }: Contest, picked: Score, { winners, score }: PickResult): number {
  const [home, away] = picked;
  if (home === score?.[0] && away === score[1]) return game.exact;
  if (!winners.includes(sideAhead(picked))) return 0;
  // Every draw has the same difference, so that is no merit.
  const hasDifference = score !== undefined && home !== away && home - away === score[0] - score[1];
  return hasDifference ? game.difference : game.winner;
}

function sideAhead([home, away]: Score): number {
  if (home === away) return 0;
  return home > away ? 1 : 2;
}
