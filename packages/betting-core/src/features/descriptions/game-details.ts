// What a game's page shows beside the odds: how it will be decided, and what others have bet. It names nobody.

import type { BookState } from "../../all-features/book-state.ts";
import { type MinorUnits, type Odds, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { hadCashier } from "../payments/had-cashier.ts";
import { hasHadBets } from "./describe-game.ts";
import type { DescriptionPart } from "./descriptions-table.ts";

const LATEST_MAX = 8;
/** The search for the latest stakes gives up after so many bets, since all of them may be void. */
const SEARCHED_MAX = 100;

/** A game's description, and its bets without their owners. */
export interface GameDetailsView {
  readonly description: readonly DescriptionPart[];
  /** Whether the description can only be added to. */
  readonly hasHadBets: boolean;
  /** Its singles, without those that are void or cashed out. */
  readonly bets: number;
  /** For each outcome, the part of its stakes that comes from cash-outs and their hedges. */
  readonly cashedOut: readonly number[];
  /** The newest standing singles. Only a game without a fixture has any, in a book that never had a cashier. */
  readonly latest: readonly LatestStake[];
}

/** A single bet, without its owner. */
export interface LatestStake {
  /** The outcome's position in the game. */
  readonly position: number;
  readonly stake: MinorUnits;
  readonly odds: Odds;
  readonly placedAt: UnixMillis;
}

export function gameDetails(state: BookState, id: number): GameDetailsView | undefined {
  const game = state.games.get(id);
  if (game === undefined) return undefined;
  const showsStakes = !game.trading?.fixture && !hadCashier(state) && !state.games.isArchived(id);
  return {
    description: (state.descriptions.get(id) ?? []).map((part) => ({ ...part })),
    hasHadBets: hasHadBets(state, game),
    bets: game.betCounts.reduce((sum, count) => sum + count, 0),
    cashedOut: game.staked.map((_, position) => game.cashedOut?.staked[position] ?? 0),
    latest: showsStakes ? latestStakes(state, game) : [],
  };
}

function latestStakes({ archive, bets, departures }: BookState, game: GameRecord): LatestStake[] {
  const latest: LatestStake[] = [];
  let bet = game.lastBet;
  for (let searched = 0; searched < SEARCHED_MAX && latest.length < LATEST_MAX; searched++) {
    if (bet === 0 || archive.isArchived(bet)) break;
    if (!departures.has(bet)) {
      latest.push({
        position: bets.outcome.get(bet),
        stake: trusted(bets.stake.get(bet)),
        odds: trusted(bets.odds.get(bet)),
        placedAt: trusted(bets.at.get(bet)),
      });
    }
    bet = bets.previousOfGame.get(bet);
  }
  return latest;
}
