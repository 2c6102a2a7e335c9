// Explains the status of a bet: the result, a withdrawal, or a decision of the house.
import type { Bet, Game, Outcome } from "@quorumbook/client";
import { hasWon } from "./winners.ts";

export type BetFate =
  /** Betting has ended, and there is no result yet. */
  | { readonly type: "waiting" }
  /** The game's result, by the labels of what won. */
  | { readonly type: "result"; readonly winner: string }
  | { readonly type: "deadHeat"; readonly winners: readonly string[] }
  /** A quarter line: half of the stake went back. */
  | { readonly type: "halfWon" | "halfLost" }
  /** A tie for the last places pays a part such as `1/3`. */
  | { readonly type: "share"; readonly part: string }
  /** The house corrected the odds: the stake is on that bet now. */
  | { readonly type: "replaced"; readonly by: number }
  | { readonly type: "withdrawn"; readonly label: string }
  | { readonly type: "gameVoid" }
  | { readonly type: "push" }
  | { readonly type: "betVoid" };

type FateGame = Pick<Game, "status" | "winner" | "winners" | "push" | "places"> & {
  readonly outcomes: readonly Pick<Outcome, "key" | "label" | "withdrawn">[];
};

/** @returns null if the status says it all, or the game is not known to this page */
export function fateOf(
  bet: Pick<Bet, "status" | "outcome" | "grade" | "replacedBy">,
  game: FateGame | undefined,
): BetFate | null {
  const { grade, replacedBy } = bet;
  if (replacedBy !== undefined) return { type: "replaced", by: replacedBy };
  if (grade === "halfWon" || grade === "halfLost") return { type: grade };
  if (game === undefined) return null;
  if (grade?.includes("/") && game.places !== undefined) return { type: "share", part: grade };
  switch (bet.status) {
    case "open":
      return game.status === "closed" ? { type: "waiting" } : null;
    case "won":
    case "lost":
      return resultOf(game);
    case "void": {
      const outcome = game.outcomes.find(({ key }) => key === bet.outcome);
      if (outcome?.withdrawn) return { type: "withdrawn", label: outcome.label };
      if (game.status === "voided") return { type: "gameVoid" };
      return { type: game.push === true ? "push" : "betVoid" };
    }
    case "cashedOut":
      return null;
    default:
      return bet.status satisfies never;
  }
}

function resultOf(game: FateGame): BetFate | null {
  const labels = game.outcomes.filter(({ key }) => hasWon(game, key)).map(({ label }) => label);
  const [first, second] = labels;
  if (first === undefined) return null;
  if (game.places !== undefined) return { type: "result", winner: labels.join(", ") };
  return second === undefined ? { type: "result", winner: first } : { type: "deadHeat", winners: labels };
}
