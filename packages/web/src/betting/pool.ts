// The odds that a pool pays. Those on the wire count a virtual stake, which the payout ignores, so bettors never see them.
import { ODDS_SCALE, type Pool, poolDividendOf } from "@quorumbook/betting-core";
import type { Bet, Game, Outcome } from "@quorumbook/client";

export type PoolGame = Pick<Game, "pool" | "totalStaked" | "outcomes">;

/**
 * The pool as bets on one outcome see it, or undefined at agreed odds.
 *
 * @param added stakes in this pool that it does not have yet
 */
export function poolOf(
  game: PoolGame,
  key: string,
  added: readonly Pick<Bet, "outcome" | "stake">[] = [],
): Pool | undefined {
  if (game.pool === undefined) return undefined;
  const staked = game.outcomes.find((outcome) => outcome.key === key)?.staked ?? 0;
  return {
    ...game.pool,
    staked: added.reduce((sum, { outcome, stake }) => (outcome === key ? sum + stake : sum), staked),
    totalStaked: added.reduce((sum, { stake }) => sum + stake, game.totalStaked),
  };
}

/** As decimal odds, or null if nobody has backed the outcome. */
export function dividendOf(pool: Pool): number | null {
  return pool.staked === 0 ? null : poolDividendOf(pool) / ODDS_SCALE;
}

/** The odds that bettors see on an outcome. */
export function shownOdds(game: PoolGame, { key, odds }: Outcome): number | null {
  const pool = poolOf(game, key);
  return pool === undefined ? odds : dividendOf(pool);
}
