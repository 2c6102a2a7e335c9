// The result of a game, by outcome.
import type { Game } from "@quorumbook/client";

/** Whether the outcome won, alone or in a dead heat. */
export function hasWon({ winner, winners }: Pick<Game, "winner" | "winners">, key: string): boolean {
  return winner === key || winners?.includes(key) === true;
}

/**
 * The grade of a pick, or undefined while it is open. The stream brings a market's result and its corrections, and says
 * nothing of a multiple that stays open. So the market counts, unless the house has voided the pick.
 */
export function currentGrade(
  { outcome, grade }: { readonly outcome: string; readonly grade?: string },
  game: Game | undefined,
): string | undefined {
  if (game === undefined || grade === "void") return grade;
  const position = game.outcomes.findIndex(({ key }) => key === outcome);
  if (game.status === "voided" || game.push || game.outcomes[position]?.withdrawn) return "void";
  if (game.status !== "settled") return grade;
  return game.grades?.[position] ?? (hasWon(game, outcome) ? "won" : "lost");
}
