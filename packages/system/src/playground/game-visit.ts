// The bets of simulated customers whom the admin has called to one game.
import type { Commands, GameTerms } from "@quorumbook/client";
import { crowdBet } from "../demo/crowd-bet.ts";
import type { CrowdPlan } from "../demo/crowd.ts";
import { hasPlayMoney } from "./conditions.ts";

export const VISIT_MS = 10 * 60_000;

interface Visit {
  readonly gameId: number;
  readonly terms: GameTerms;
  readonly isRoom: boolean;
}

/** They stop after ten minutes, when betting closes, or when the book gets real money. */
export function gameVisit(
  commands: Pick<Commands, "rules" | "game">,
  { gameId, terms, isRoom }: Visit,
  now: () => number,
): CrowdPlan["nextBet"] {
  const began = now();
  return async () => {
    const [rules, game] = await Promise.all([commands.rules(), commands.game(gameId)]);
    if (now() - began >= VISIT_MS) return "stop";
    if (!rules.ok || !game.ok || game.value.status === "suspended") return undefined;
    if (game.value.status !== "open" || !hasPlayMoney(rules.value, isRoom)) return "stop";
    const bet = crowdBet(game.value, terms, now() - began, Math.random);
    return bet && { ...bet, stake: Math.max(bet.stake, game.value.stakeMin ?? rules.value.stakeMin ?? 0) };
  };
}
