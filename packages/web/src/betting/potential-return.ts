// What the page says that a bet returns. It gathers the newest facts, and leaves all arithmetic to the book's own function.
import { type Grade, ODDS_SCALE, potentialReturnOf } from "@quorumbook/betting-core";
import type { Bet, BetListing, Game, Multiple } from "@quorumbook/client";
import { oddsToUnits } from "../text/odds.ts";
import { dividendOf, type PoolGame, poolOf } from "./pool.ts";
import { currentGrade } from "./winners.ts";

export interface SingleReturn {
  readonly amount: number;
  /** The agreed odds, or a pool's dividend. */
  readonly odds: number;
  /** The bet is in a pool that can still take bets. */
  readonly isEstimate: boolean;
}

/** What the unsold stake of an open single pays if it wins. Until its game is read, the server's last figures stand in. */
export function singleReturn(
  bet: Bet & Pick<BetListing, "potentialReturn" | "dividend">,
  game: (PoolGame & Pick<Game, "status">) | undefined,
): SingleReturn {
  if (game === undefined && bet.dividend !== undefined)
    return { amount: bet.potentialReturn!, odds: bet.dividend, isEstimate: true };
  const known = game && poolOf(game, bet.outcome);
  // The news of a bet can arrive before that of its pool.
  const pool = known && known.staked < bet.stake ? poolOf(game, bet.outcome, [bet]) : known;
  return {
    amount: potentialReturnOf({ ...bet, odds: oddsToUnits(bet.odds), pool }),
    odds: (pool && dividendOf(pool)) ?? bet.odds,
    isEstimate: pool !== undefined && (game?.status === "open" || game?.status === "suspended"),
  };
}

/** What the unsold stake of an open multiple pays if its open picks win. @param gameOf may have newer results than the bet */
export function multipleReturn(multiple: Multiple, gameOf?: (id: number) => Game | undefined): number {
  const soFar = (pick: Multiple["legs"][number]["picks"][number]) => ({
    grade: currentGrade(pick, gameOf?.(pick.gameId)) as Grade | undefined,
    deduction: pick.deduction,
  });
  const legs = multiple.legs.map(({ odds, picks, place }) => ({
    odds: oddsToUnits(odds),
    picks: picks.map(soFar),
    ...(place && {
      place: { ...soFar({ ...place, outcome: picks[0]!.outcome }), odds: oddsToUnits(place.odds) },
    }),
  }));
  return potentialReturnOf({ ...multiple, legs });
}

/** What a multiple on the slip pays if all legs win. @param places the odds of an each-way bet's places */
export function slipMultipleReturn(
  stake: number,
  folds: readonly number[],
  odds: readonly number[],
  places?: readonly number[],
): number {
  const legs = odds.map((price, at) => ({
    odds: oddsToUnits(price),
    picks: [{}],
    ...(places && { place: { odds: oddsToUnits(places[at]!) } }),
  }));
  return potentialReturnOf({ stake, folds, legs });
}

/** The odds of an accumulator, rounded down to two decimals. */
export function combinedOdds(odds: readonly number[]): number {
  return slipMultipleReturn(100, [odds.length], odds) / 100;
}

export interface SlipSingle extends Pick<Bet, "outcome" | "stake" | "odds"> {
  readonly game: Game;
}

/** What the singles on a slip pay at best. Picks of one market or match may not all win, so their sum is only a bound. */
export function slipSinglesReturn(singles: readonly SlipSingle[]): { amount: number; isUpTo: boolean } {
  const games = [...new Map(singles.map(({ game }) => [game.id, game])).values()];
  const best = games.flatMap((game) => {
    const own = singles.filter((single) => single.game.id === game.id);
    return own
      .map(({ outcome, stake, odds }) =>
        potentialReturnOf({ stake, odds: oddsToUnits(odds), pool: poolOf(game, outcome, own) }),
      )
      .sort((one, other) => other - one)
      .slice(0, game.type === "doubleChance" ? 2 : (game.places ?? 1));
  });
  const matches = games.flatMap(({ fixtureId }) => fixtureId ?? []);
  return {
    amount: best.reduce((sum, amount) => sum + amount, 0),
    isUpTo: best.length < singles.length || new Set(matches).size < matches.length,
  };
}

/** The book refuses a smaller stake at these odds, because it would win nothing. */
export function leastStake(decimalOdds: number): number {
  return Math.ceil(ODDS_SCALE / Math.max(1, oddsToUnits(decimalOdds) - ODDS_SCALE));
}
