// The questions about the rule `risk` that a slip and the desk ask.

import type { BookState } from "../../all-features/book-state.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import {
  type GameId,
  type MinorUnits,
  outcomePosition,
  trusted,
  type UserId,
} from "../../kernel/base/units.ts";
import { capFor } from "../../kernel/bets/decide-bet.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { pricesNow } from "../../kernel/games/market-prices.ts";
import { statusAt } from "../../kernel/games/stops.ts";
import { type FullOutcome, fullOutcomes } from "./full-outcomes.ts";
import { largestSingle, limitAt, sizeOf } from "./largest-stake.ts";
import { EVERYBODY } from "./match-wagers.ts";
import { Outlook } from "./outlook.ts";
import { freshnessOf } from "./price-age.ts";
import { gameAtRisk } from "./risk-index.ts";

/** How full the limit of a match is. */
export interface MatchRisk {
  /** The house loses at most this much on the open markets, as the rule counts it. */
  readonly counted: MinorUnits;
  readonly limit: MinorUnits;
  /** The part of `limit` that the oldest open price takes. Small stakes may fill the rest. */
  readonly limitNow: MinorUnits;
}

/** The limits of the rule `risk`. */
export interface BookRisk {
  /**
   * The largest single that the house takes from this user on an outcome, or 0 if it takes none now. It allows for their terms
   * and, under the rule, for all other bets. Their balance and their own limits are left out.
   */
  largestStake(
    user: UserId,
    game: GameId,
    outcome: string,
    at?: number,
  ): { readonly cap: MinorUnits } | Rejection;
  /** Undefined without the rule, and for a fixture on which the house can lose nothing any more. */
  ofMatch(fixtureId: number, at?: number): MatchRisk | undefined;
  /** The outcomes of open markets that take no stake from anybody, because their match has reached `matchMax`. */
  fullOutcomes(): FullOutcome[];
}

export function riskOf(state: BookState): BookRisk {
  return {
    largestStake(user, gameId, outcome, at = 0) {
      const game = state.games.get(gameId);
      if (game === undefined) return { code: "game_not_found", gameId };
      const position = outcomePosition(outcome);
      if (position < 0 || position >= game.staked.length) return { code: "unknown_outcome", outcome };
      return { cap: capOn(state, state.accounts.find(user), game, position, Math.max(at, state.at)) };
    },
    fullOutcomes: () => fullOutcomes(state),
    ofMatch(fixtureId, at = 0) {
      const rules = state.rules?.risk;
      const games = (state.fixtures.get(fixtureId)?.gameIds ?? []).flatMap(
        (id) => gameAtRisk(state, id) ?? [],
      );
      const [market] = games;
      if (rules === undefined || market === undefined) return undefined;
      const now = Math.max(at, state.at);
      const open = games.filter((game) => statusAt(state, game, now) === "open");
      const freshness = Math.min(1, ...open.map((game) => freshnessOf(state, game, now)));
      const size = sizeOf(state, market);
      return {
        counted: trusted(Math.ceil(new Outlook(state, market, state.risk.of(market).of(EVERYBODY)).best)),
        limit: trusted(limitAt(rules.matchMax, size)),
        limitNow: trusted(limitAt(rules.matchMax, size * freshness)),
      };
    },
  };
}

/** The largest single of this account on an outcome. */
export function capOn(
  state: BookState,
  account: number,
  game: GameRecord,
  position: number,
  at: number,
): MinorUnits {
  if (statusAt(state, game, at) !== "open") return trusted(0);
  const prices = pricesNow(state, game);
  const cap = capFor(state, account, prices.caps[position] ?? 0);
  const rules = state.rules?.risk;
  if (rules === undefined || cap === 0 || gameAtRisk(state, game.text.id) === undefined) return trusted(cap);
  const single = { account, game, position, odds: prices.odds[position]! };
  return trusted(Math.min(cap, largestSingle(state, rules, single, at)));
}
