// What a simulated customer bets on a game with moving odds. The crowd's opinion swings around the opening chances, and
// most customers back an outcome that it finds too cheap.
import type { BetOrder, GameTerms, Outcome } from "@quorumbook/client";
import { drawOne } from "./play-match.ts";

/** Within this time, each outcome is in favour once. */
const SWING_MS = 70_000;
/** In favour, an outcome's weight is e to this power times its opening one. */
const SWING = 0.35;
/** An outcome whose chance is 5 % too low gets twice as many bets. */
const PULL = 14;
/** A bet shortens the profit on its outcome by at most this share, so two fit within the slip's tolerance. */
const MOVE_MAX = 0.024;
const STAKE_MAX = 10_000;
/** For a game whose terms give it no depth. */
const STAKE_DEFAULT = 300;

type Terms = Pick<GameTerms, "prior" | "virtualStake">;

export function crowdBet(
  { id, outcomes }: { readonly id: number; readonly outcomes: readonly Pick<Outcome, "key" | "odds">[] },
  terms: Terms,
  elapsedMs: number,
  random: () => number,
): BetOrder | undefined {
  const offered = outcomes.flatMap(({ key, odds }, at) => {
    const favour = Math.sin(2 * Math.PI * (elapsedMs / SWING_MS + at / outcomes.length));
    return odds === null ? [] : { key, odds, opinion: (terms.prior?.[at] ?? 1) * Math.exp(SWING * favour) };
  });
  if (offered.length === 0) return undefined;
  const { key, odds } = drawOne(offered, (each) => (each.opinion * each.odds) ** PULL, random);
  const stake = Math.ceil((largestStake(terms, outcomes.length) / odds) * (0.7 + 0.3 * random()));
  return { gameId: id, outcome: key, odds, accept: "any", stake };
}

/** Moving odds follow the promised payouts, measured by the game's depth. So a bet stakes this divided by its odds. */
export function largestStake({ prior, virtualStake }: Terms, outcomes: number): number {
  const depth = virtualStake / Math.log(prior ? 10_000 / Math.min(...prior) : outcomes);
  return Math.min(STAKE_MAX, Math.ceil(depth * MOVE_MAX) || STAKE_DEFAULT);
}
