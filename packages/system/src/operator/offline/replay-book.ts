// Replays the games and bets of a book under another pricing.
import {
  type BetDetailView,
  type Book,
  BOOK_VERSION,
  createBook,
  type GameId,
  type GameView,
  logIndex,
  type LogIndex,
  minorUnits,
  type MinorUnits,
  ODDS_MAX,
  type Pricing,
  type UserId,
} from "@quorumbook/betting-core";
import { CommandError } from "../../lib/command-error.ts";
import { lastForgotten, recordsFrom } from "../archive/needed-segments.ts";
import { everyItem } from "./every-item.ts";

export type PricingChange = Partial<Pick<Pricing, "strategy" | "commissionBp" | "margin" | "virtualStake">>;

export interface Replayed {
  readonly games: number;
  readonly bets: { readonly taken: number; readonly refused: Readonly<Record<string, number>> };
  readonly staked: number;
  /** Stakes less payouts. */
  readonly houseResult: number;
  /** The house's largest loss on one game; 0 if it lost on none. */
  readonly worstGameLoss: number;
}

export interface WhatIf {
  readonly index: LogIndex;
  /** Only if older records were deleted. Games that were opened until then are left out. */
  readonly recordsFrom?: string;
  readonly original: Replayed;
  readonly replayed: Replayed;
}

/** Replayed bettors never run out of money, so only the pricing can refuse a bet. */
const BETTOR_FUNDS = minorUnits(100_000_000_000);

/**
 * Replays each game that has one winner: the same stakes in the same order, at the odds of the other pricing.
 *
 * @param change the fields to replace in each game's pricing
 */
export function replayBook(book: Book, change: PricingChange): WhatIf {
  const forgottenUntil = lastForgotten(book)?.at ?? -1;
  let [original, replayed] = [NOTHING, NOTHING];
  // One game at a time, because the games of years do not fit in memory.
  for (const game of everyItem((page) => book.games({ ...page, status: "settled" }))) {
    // The games from here on may have lost bets.
    if (game.createdAt <= forgottenUntil) break;
    if (game.winner === undefined) continue;
    const bets = betsOf(book, game);
    original = plus(original, originalGame(bets));
    replayed = plus(replayed, replayGame(game, bets, pricingOf(book, game, change)));
  }
  return { index: book.index, ...recordsFrom(book), original, replayed };
}

const NOTHING: Replayed = {
  games: 0,
  bets: { taken: 0, refused: {} },
  staked: 0,
  houseResult: 0,
  worstGameLoss: 0,
};

interface PlayedGame {
  readonly taken: number;
  readonly refused: ReadonlyMap<string, number>;
  readonly staked: number;
  readonly result: number;
}

function betsOf(book: Book, game: GameView): BetDetailView[] {
  const bets = [...everyItem((page) => book.bets({ ...page, gameId: game.id }))].reverse();
  return bets.filter(({ status }) => status !== "void");
}

function originalGame(bets: readonly BetDetailView[]): PlayedGame {
  const staked = sum(bets.map(({ stake }) => stake));
  return {
    taken: bets.length,
    refused: new Map(),
    staked,
    result: staked - sum(bets.map(({ payout }) => payout ?? 0)),
  };
}

/** A quoted game keeps its prices. With another strategy, it opens at the chances that its first prices imply. */
function pricingOf(book: Book, game: GameView, change: PricingChange): Partial<Pricing> {
  if (game.pricing.odds === undefined) return { ...game.pricing, ...change };
  const { margin, tick } = { ...game.pricing, ...change };
  const odds = (book.oddsHistory(game.id)?.[0]?.odds ?? game.pricing.odds).map((price) => price ?? 0);
  if (change.strategy === undefined) return { odds, margin, tick };
  return { ...book.rules().pricing, ...change, margin, tick, prior: priorOf(odds) };
}

/** Chances in basis points that sum to 10 000, each at least 1. */
function priorOf(odds: readonly number[]): number[] {
  const weights = odds.map((price) => 1 / (price || ODDS_MAX));
  const [, ...rest] = weights.map(
    (weight) => 1 + Math.floor(((10_000 - odds.length) * weight) / sum(weights)),
  );
  return [10_000 - sum(rest), ...rest];
}

function replayGame(game: GameView, bets: readonly BetDetailView[], pricing: Partial<Pricing>): PlayedGame {
  const other = createBook({
    version: BOOK_VERSION,
    openingBankroll: BETTOR_FUNDS,
    welcomeBalance: minorUnits(0),
  });
  let index = 0;
  const next = () => ({ index: logIndex(++index), at: game.createdAt });
  const created = other.apply(
    {
      type: "createGame",
      actor: "replay" as UserId,
      question: game.question,
      category: game.category,
      outcomes: game.outcomes.map(({ key }) => key),
      pricing,
    },
    next(),
  );
  if (created.outcome.status === "rejected") {
    throw new CommandError(
      `game ${game.id} cannot have this pricing: ${JSON.stringify(created.outcome.rejection)}`,
    );
  }
  const gameId = 1 as GameId;
  const refused = new Map<string, number>();
  const funded = new Set<UserId>();
  for (const bet of bets) {
    const { userId, outcome, stake } = bet;
    if (!funded.has(userId)) other.apply({ type: "deposit", actor: userId, amount: BETTOR_FUNDS }, next());
    funded.add(userId);
    if (pricing.odds !== undefined) {
      const quoted = game.outcomes.map(({ key }) => (key === outcome ? bet.odds : 0));
      other.apply({ type: "setPrices", actor: "replay" as UserId, gameId, odds: quoted }, next());
    }
    const current = other.game(gameId)?.outcomes.find(({ key }) => key === outcome)?.odds;
    const odds = current ?? bet.odds;
    const { outcome: placed } = other.apply(
      { type: "placeBet", actor: userId, gameId, outcome, stake, odds, accept: "any" },
      next(),
    );
    if (placed.status === "rejected") {
      const { code } = placed.rejection;
      refused.set(code, (refused.get(code) ?? 0) + 1);
    }
  }
  other.apply({ type: "closeGame", actor: "replay" as UserId, gameId }, next());
  const staked: number = other.game(gameId)?.totalStaked ?? 0;
  const settled = other.apply(
    { type: "settleGame", actor: "replay" as UserId, gameId, winner: game.winner ?? "" },
    next(),
  );
  if (settled.outcome.status === "rejected") throw new RangeError(settled.outcome.rejection.code);
  const { bets: taken } = other.totals();
  const { bookResult } = settled.outcome as { readonly bookResult: MinorUnits };
  return { taken, refused, staked, result: bookResult };
}

function plus(total: Replayed, game: PlayedGame): Replayed {
  const refused = { ...total.bets.refused };
  for (const [code, count] of game.refused) refused[code] = (refused[code] ?? 0) + count;
  return {
    games: total.games + 1,
    bets: { taken: total.bets.taken + game.taken, refused },
    staked: total.staked + game.staked,
    houseResult: total.houseResult + game.result,
    worstGameLoss: Math.max(total.worstGameLoss, -game.result),
  };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
