// Explains the status of a bet: the result, a withdrawal, or a decision of the house.
import type { Bet, Game, Outcome } from "@quorumbook/client";
import { isPool } from "./strategy.ts";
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
  /** A pool returns all stakes if nobody has backed the winner. */
  | { readonly type: "noWinningBets" }
  | { readonly type: "betVoid" };

type FateGame = Pick<Game, "status" | "winner" | "winners" | "push" | "places" | "grades" | "strategy"> & {
  readonly outcomes: readonly (Pick<Outcome, "key" | "label" | "withdrawn"> & { readonly staked?: number })[];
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
    case "void":
      return refundOf(bet.outcome, game);
    case "cashedOut":
      return null;
    default:
      return bet.status satisfies never;
  }
}

/** Why a void bet on this outcome got its stake back. */
export function refundOf(key: string, game: FateGame) {
  const position = game.outcomes.findIndex((each) => each.key === key);
  const outcome = game.outcomes[position];
  if (outcome?.withdrawn) return { type: "withdrawn", label: outcome.label } as const;
  if (game.status === "voided") return { type: "gameVoid" } as const;
  const winners = game.outcomes.filter((each) => hasWon(game, each.key));
  const isUnbacked = winners.length > 0 && winners.every(({ staked }) => staked === 0);
  if (isPool(game) && isUnbacked && !hasWon(game, key)) return { type: "noWinningBets" } as const;
  return { type: game.push === true || game.grades?.[position] === "void" ? "push" : "betVoid" } as const;
}

function resultOf(game: FateGame): BetFate | null {
  const labels = game.outcomes.filter(({ key }) => hasWon(game, key)).map(({ label }) => label);
  const [first, second] = labels;
  if (first === undefined) return null;
  if (game.places !== undefined) return { type: "result", winner: labels.join(", ") };
  return second === undefined ? { type: "result", winner: first } : { type: "deadHeat", winners: labels };
}
