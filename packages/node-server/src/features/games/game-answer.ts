// A game as clients see it.
import { DEFAULT_PRICING, type GameView, type OutcomeView } from "@quorumbook/betting-core";
import { priceToWire, QUARTERS } from "../../contract/odds.ts";
import { resultAnswer } from "../../contract/result-answer.ts";
import { timeToWire } from "../../contract/times.ts";
import type { OddsAfterBet } from "../../replication/feed/event-feed.ts";
import type { BetGameAnswer } from "../bets/schemas.ts";
import type { GameAnswer, OutcomeAnswer } from "./schemas.ts";
import { causeOfReason } from "../../version-9/codes-of-sentences.ts";

export function gameAnswer(game: GameView): GameAnswer {
  return {
    id: game.id,
    ...(game.ref !== undefined && { ref: game.ref }),
    ...(game.competition !== undefined && { competition: game.competition }),
    question: game.question,
    category: game.category,
    status: game.status,
    outcomes: game.outcomes.map(outcomeAnswer),
    version: game.version,
    totalStaked: game.totalStaked,
    ...(game.startsAt === undefined ? {} : { startsAt: timeToWire(game.startsAt) }),
    ...(game.closesAt === undefined ? {} : { closesAt: timeToWire(game.closesAt) }),
    ...(game.reason === undefined ? {} : { reason: game.reason }),
    ...(game.status === "suspended" && { stopCause: game.stopCause ?? causeOfReason(game.reason) }),
    ...(game.drawnByHouse && { drawnByHouse: true }),
    ...resultAnswer(game),
    createdAt: timeToWire(game.createdAt),
    ...(game.closedAt === undefined ? {} : { closedAt: timeToWire(game.closedAt) }),
    ...(game.settledAt === undefined ? {} : { settledAt: timeToWire(game.settledAt) }),
    // Other strategies matter to bettors: a stake may move its own price, or the odds may be an estimate.
    ...(game.pricing.strategy === DEFAULT_PRICING.strategy ? {} : { strategy: game.pricing.strategy }),
    ...marketFields(game),
  };
}

function marketFields(game: GameView) {
  const { pricing, fixtureId, type, line, period, places } = game;
  const { priceVersion, pricesValidUntil, pricedBy, pricesOutOfDate } = game;
  return {
    ...poolField(game),
    ...(pricing.stakeMin !== undefined && { stakeMin: pricing.stakeMin }),
    ...(fixtureId !== undefined && { fixtureId }),
    ...(type !== undefined && { type }),
    ...(line !== undefined && { line: line / QUARTERS }),
    ...(period !== undefined && { period }),
    ...(places !== undefined && { places }),
    ...(priceVersion !== undefined && { priceVersion }),
    ...(pricesValidUntil !== undefined && { pricesValidUntil: timeToWire(pricesValidUntil) }),
    ...(pricedBy !== undefined && { pricedBy }),
    ...(pricesOutOfDate !== undefined && { pricesOutOfDate }),
  };
}

function outcomeAnswer(outcome: OutcomeView): OutcomeAnswer {
  const { key, label, odds, cap, staked, withdrawn, deduction, decided } = outcome;
  const answer = { key, label, odds: priceToWire(odds), cap, staked };
  if (decided !== undefined) return { ...answer, decided };
  return withdrawn === undefined
    ? answer
    : { ...answer, withdrawn, ...(deduction !== undefined && { deduction }) };
}

/** Shows the game of a bet as it is now. */
export function betGameAnswer(game: GameView): BetGameAnswer {
  return { id: game.id, version: game.version, outcomes: game.outcomes.map(outcomeAnswer) };
}

/** Shows the game of a bet as it was right after the bet. Labels do not change. */
export function betGameAt({ version, odds, caps, staked }: OddsAfterBet, game: GameView): BetGameAnswer {
  const outcomes = game.outcomes.map(({ key, label }, position) => {
    const current = odds[position] ?? 0;
    return {
      key,
      label,
      odds: priceToWire(current),
      cap: caps[position] ?? 0,
      staked: staked[position] ?? 0,
    };
  });
  return { id: game.id, version, outcomes };
}

export function poolField({ pricing: { strategy, commissionBp, tick }, isExactPool }: GameView) {
  return strategy === "tote" && { pool: { commissionBp, tick, ...(isExactPool && { isExact: true }) } };
}
