// Games and their exposure, as queries show them.

import { present } from "../base/present.ts";
import {
  type GameId,
  type MinorUnits,
  type Odds,
  outcomeKey,
  trusted,
  type UnixMillis,
} from "../base/units.ts";
import { isUnsafe } from "../pricing/sure-win.ts";
import { resultOf } from "../settlement/decision.ts";
import { liabilityIf } from "../settlement/payout-rule.ts";
import type { KernelState } from "../state.ts";
import type { ExposureView, GameView } from "../views.ts";
import { type Trading, type GameRecord, isDecided, NONE, placesIn } from "./game-record.ts";
import { positionsLeft, pricesNow, strategyOf } from "./market-prices.ts";
import { slackOn, worstCaseOf } from "./risk.ts";

export function plainGameView(state: KernelState, game: GameRecord): GameView {
  const { text } = game;
  const { odds, caps } = pricesNow(state, game);
  const isFrozen = game.status === "open" && state.freezes.hasGame(game);
  const open = game.status === "open" && !isFrozen;
  return {
    id: trusted<GameId>(text.id),
    question: text.question,
    category: text.category,
    status: isFrozen ? "suspended" : game.status,
    outcomes: text.labels.map((label, position) => {
      const outcome = {
        key: outcomeKey(position),
        label,
        odds: shownOdds(odds[position] as number),
        cap: trusted<MinorUnits>(open ? (caps[position] as number) : 0),
        staked: trusted<MinorUnits>(game.staked[position] as number),
      };
      if (game.result === null && isDecided(game, position)) return { ...outcome, decided: true };
      const withdrawal = game.withdrawn.find((each) => each.outcome === position);
      return withdrawal === undefined
        ? outcome
        : { ...outcome, withdrawn: true, ...present("deduction", withdrawal.deduction) };
    }),
    version: game.version,
    totalStaked: trusted<MinorUnits>(game.totalStaked),
    pricing: text.pricing,
    ...present("isExactPool", text.isExactPool),
    createdAt: trusted<UnixMillis>(text.createdAt),
    ...(text.startsAt === NONE ? {} : { startsAt: trusted<UnixMillis>(text.startsAt) }),
    ...(text.closesAt === NONE ? {} : { closesAt: trusted<UnixMillis>(text.closesAt) }),
    ...(game.reason !== null &&
      (game.status === "settled" ? { drawnByHouse: true } : { reason: game.reason })),
    ...(isFrozen && { reason: "This market is being looked at" }),
    ...resultOf(state, game),
    ...(game.closedAt === NONE ? {} : { closedAt: trusted<UnixMillis>(game.closedAt) }),
    ...(game.settledAt === NONE ? {} : { settledAt: trusted<UnixMillis>(game.settledAt) }),
    ...(game.trading === null ? {} : tradingView(game.trading)),
  };
}

function tradingView({ fixture, kind, places, priceVersion, validUntil }: Trading): Partial<GameView> {
  return {
    ...(fixture === 0 ? {} : { fixtureId: fixture }),
    ...kind,
    ...(places === 1 ? {} : { places }),
    ...(priceVersion === 0 ? {} : { priceVersion }),
    ...(validUntil === NONE ? {} : { pricesValidUntil: trusted<UnixMillis>(validUntil) }),
  };
}

export function exposureView(game: GameRecord): ExposureView {
  const { text, totalStaked } = game;
  const opening = positionsLeft(game).map((position) => text.virtual[position] as number);
  const unsafe = isUnsafe(text.pricing, opening, placesIn(game));
  return {
    gameId: trusted<GameId>(text.id),
    margin: text.pricing.margin,
    ...present("marginMax", text.pricing.marginMax),
    worstCase: trusted<MinorUnits>(worstCaseOf(game)),
    totalStaked: trusted<MinorUnits>(totalStaked),
    outcomes: text.labels.map((_, position) => ({
      key: outcomeKey(position),
      staked: trusted<MinorUnits>(game.staked[position] as number),
      liability: trusted<MinorUnits>(liabilityIf(game, position)),
      result: trusted<MinorUnits>(
        strategyOf(game).pool ? totalStaked - liabilityIf(game, position) : slackOn(game, position, 0),
      ),
    })),
    warnings: unsafe ? ["arbitrage"] : [],
  };
}

export function shownOdds(odds: number): Odds | null {
  return odds === 0 ? null : trusted<Odds>(odds);
}
