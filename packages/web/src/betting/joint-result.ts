// A customer who has backed several outcomes of one market has one result, which is their sum.
import type { Bet } from "@quorumbook/client";

type Single = Pick<Bet, "outcome" | "status" | "stake" | "payout" | "underReview">;

/**
 * The singles on one market as one bet. It is named after the winning outcomes if it made a profit, and after all otherwise.
 *
 * @returns undefined if they are all on one outcome. The status is `open` until the result has reached each of them.
 */
export function jointResultOf(
  singles: readonly Single[],
): (Pick<Bet, "status" | "stake" | "payout"> & { outcomes: string[] }) | undefined {
  const standing = singles.filter(
    ({ status, underReview }) => status !== "void" && status !== "cashedOut" && !underReview,
  );
  if (outcomesOf(standing).length < 2) return undefined;
  const stake = standing.reduce((sum, bet) => sum + bet.stake, 0);
  const payout = standing.reduce((sum, bet) => sum + (bet.payout ?? 0), 0);
  const won = standing.filter(({ status }) => status === "won");
  const decided = won.length > 0 ? "won" : "lost";
  return {
    status: standing.some(({ status }) => status === "open") ? "open" : decided,
    stake,
    payout,
    outcomes: outcomesOf(decided === "won" && payout > stake ? won : standing),
  };
}

function outcomesOf(singles: readonly Single[]): string[] {
  return [...new Set(singles.map(({ outcome }) => outcome))];
}
