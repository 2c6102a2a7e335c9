// Where the limits on matches and persons meet the kernel.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import type { Rejection, RejectionCode } from "../../kernel/base/rejections.ts";
import { atOnce } from "../../kernel/base/steps.ts";
import { outcomePosition } from "../../kernel/base/units.ts";
import type { NumberedBet } from "../../kernel/bets/numbered-bet.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { strategyOf } from "../../kernel/games/market-prices.ts";
import { capOn } from "./book-risk.ts";
import { largestSingle, surelyFits } from "./largest-stake.ts";

export function capByRisk(
  state: BookState,
  { account, position, stake }: NumberedBet,
  game: GameRecord,
  shown: number,
  odds: number,
  cap: number,
  at: number,
): number {
  const rules = state.rules?.risk;
  if (rules === undefined || strategyOf(game).pool) return cap;
  // No stake gets longer odds than those that are shown.
  const single = { account, game, position, odds: shown };
  const fits = stake <= cap && odds !== 0 && surelyFits(state, rules, single, stake, at);
  return fits ? cap : Math.min(cap, largestSingle(state, rules, single, at));
}

export function countRiskOfBet(
  state: BookState,
  account: number,
  game: GameRecord,
  position: number,
  stake: number,
  promise: number,
): void {
  state.risk.addBet(game, account, position, stake, promise - stake);
  if (state.rules?.risk !== undefined) state.dayWins.add(account, state.at, promise - stake);
}

export function followGradeInRisk({ risk, games }: BookState, gameId: number): void {
  risk.noteGraded(games.get(gameId) as GameRecord);
}

export function fillRisk({ risk }: BookState): void {
  atOnce(risk.fill());
}

export function riskRefusalAgain(
  state: BookState,
  command: Command,
  code: RejectionCode,
): Rejection | undefined {
  if (command.type !== "placeBet" || code !== "stake_above_cap" || state.rules?.risk === undefined)
    return undefined;
  const game = state.games.get(command.gameId);
  const account = state.accounts.find(command.actor);
  return game && { code, cap: capOn(state, account, game, outcomePosition(command.outcome), state.at) };
}
