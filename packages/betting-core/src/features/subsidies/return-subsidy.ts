// After each result of a funded question, its creator is due the subsidy and all stakes, less all sales and payouts.
// The result has given that to the house, which passes it on.

import type { BookState } from "../../all-features/book-state.ts";
import { CAUSE } from "../../kernel/base/codes.ts";
import { invariant } from "../../kernel/base/errors.ts";
import { type GameId, SYSTEM } from "../../kernel/base/units.ts";
import { heldStakes } from "../../kernel/games/standing.ts";
import { paidUnder } from "../../kernel/settlement/game-settlement.ts";
import { isCalledOffQuestion } from "../../kernel/settlement/payout-rule.ts";
import { countDecided, NO_MATCH } from "../results/count-result.ts";
import type { ResultSums } from "../results/results-table.ts";
import type { Subsidy, SubsidyEnd } from "./subsidies-table.ts";

/** Posts the difference to what the creator has got so far. */
export function returnSubsidy(state: BookState, gameId: GameId): void {
  const { subsidies, counters, seasons } = state;
  const subsidy = subsidies.get(gameId);
  if (subsidy === undefined) return;
  const { account, amount, season, end: before } = subsidy;
  const game = state.games.get(gameId)!;
  const returned = amount + heldStakes(game) - paidUnder(state, game, game.result);
  invariant(returned >= 0, () => `question ${gameId} would cost ${-returned} more than its subsidy`);
  const end = { at: before?.at ?? state.at, returned, isCalledOff: isCalledOffQuestion(game) };
  // Limits learn of a call-off from a ledger row, so that gets one even if no money moves.
  if (returned === before?.returned && end.isCalledOff === before.isCalledOff) return;
  subsidies.put(gameId, { ...subsidy, end });

  const gain = returned - (before?.returned ?? 0);
  if (before === undefined) state.post(account, CAUSE.subsidyReturn, gameId, gain, 0 - amount);
  else state.post(account, CAUSE.subsidyCorrection, gameId, gain, 0);
  const { house } = counters;
  counters.house -= gain;
  if (gain !== 0 && season < seasons.count) state.offsets.push({ account, amount: gain });
  const change = changeOf(sumsOf(subsidy, before), sumsOf(subsidy, end));
  countDecided(state, end.at, account, Math.min(season, seasons.count), NO_MATCH, change);
  state.note("fundQuestion", {
    actor: SYSTEM,
    gameId,
    before: { house },
    after: { house: counters.house, returned },
  });
  state.emitBalance(account, before === undefined ? "settlement" : "adjustment");
}

/**
 * The leaderboard counts a subsidy's result, or creators could climb it by winning their own subsidy. Only the part that
 * was lost counts as staked, so a question without bets frees no welcome gift.
 */
function sumsOf({ amount }: Subsidy, end: SubsidyEnd | undefined): Omit<ResultSums, "sold"> {
  if (end === undefined || end.isCalledOff) return { result: 0, staked: 0, bets: 0 };
  return { result: end.returned - amount, staked: Math.max(0, amount - end.returned), bets: 1 };
}

function changeOf(before: Omit<ResultSums, "sold">, after: Omit<ResultSums, "sold">): ResultSums {
  const { result, staked, bets } = after;
  return {
    result: result - before.result,
    staked: staked - before.staked,
    bets: bets - before.bets,
    sold: 0,
  };
}
