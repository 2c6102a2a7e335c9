// The book gives one code for odds that have changed, and for odds that the stake itself moves. Only the first is cured by
// reading the game again, so the response tells them apart.
import type { Book, CommandOf, Rejection } from "@quorumbook/betting-core";
import { oddsMovedByStake } from "@quorumbook/betting-core/internal";
import { oddsToWire } from "../../contract/odds.ts";
import type { Refusal } from "../../contract/problem-codes.ts";
import { rejectionProblem } from "../../contract/rejection-problem.ts";

export function betProblem(book: Book, bet: CommandOf<"placeBet">, rejection: Rejection): Refusal {
  const problem = rejectionProblem(rejection);
  const moved = oddsMovedByStake(book, bet, rejection);
  if (moved === undefined) return problem;
  const [gets, shownOdds] = [oddsToWire(moved.gets), oddsToWire(moved.shown)];
  return {
    ...problem,
    detail: `A stake of ${bet.stake} gets the odds ${gets}, because it moves them itself. The game shows ${shownOdds} for the smallest stake. Read the odds of a stake from GET /api/games/${bet.gameId}/odds?stake=${bet.stake}, and send those under a new key.`,
    facts: { ...problem.facts, shownOdds },
  };
}
