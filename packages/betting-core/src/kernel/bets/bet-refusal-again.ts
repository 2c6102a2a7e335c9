// Rebuilds the details of a bet's refusal for a repeat. The details are current.

import type { Rejection, RejectionCode } from "../base/rejections.ts";
import { type Odds, outcomePosition, trusted } from "../base/units.ts";
import { oddsFor, pricesNow, pricesOf, strategyOf } from "../games/market-prices.ts";
import type { KernelState } from "../state.ts";
import { capFor, tooSmall } from "./decide-bet.ts";
import type { PlaceBet } from "./numbered-bet.ts";

export function betRefusalAgain(
  state: KernelState,
  bet: PlaceBet,
  code: RejectionCode,
): Rejection | undefined {
  const { actor, outcome, stake } = bet;
  const game = state.games.get(bet.gameId);
  if (game === undefined) return undefined;
  const position = outcomePosition(outcome);
  const account = state.accounts.find(actor);
  if (code === "unknown_outcome" || code === "outcome_not_offered" || code === "outcome_withdrawn")
    return { code, outcome };
  if (code === "stake_too_small") return tooSmall(state, game, position, stake);
  if (code === "odds_changed") {
    const shown = pricesOf(game).odds[position] ?? 0;
    const current = shown === 0 ? 0 : oddsFor(game, strategyOf(game), position, stake, shown);
    return { code, currentOdds: current === 0 ? null : trusted<Odds>(current), version: game.version };
  }
  if (code === "stake_above_cap") {
    const cap = game.status === "open" ? (pricesNow(state, game).caps[position] ?? 0) : 0;
    return { code, cap: trusted(capFor(state, account, cap)) };
  }
  return undefined;
}
