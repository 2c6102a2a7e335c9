// The outcomes on which a match has reached `matchMax`. A market's own `cap` knows nothing of that.

import { capOf, payoutOf } from "../../kernel/base/money.ts";
import {
  type GameId,
  type MinorUnits,
  type Odds,
  ODDS_MAX,
  outcomeKey,
  type OutcomeKey,
  trusted,
} from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { pricesOf } from "../../kernel/games/market-prices.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { limitAt, outlookAsPlaced, sizeOf } from "./largest-stake.ts";
import { EVERYBODY } from "./match-wagers.ts";
import { Outlook } from "./outlook.ts";

/** An outcome that has odds, but takes no stake from anybody. */
export interface FullOutcome {
  readonly gameId: GameId;
  readonly outcome: OutcomeKey;
}

/** Only a match that is near its limit is counted exactly. */
export function fullOutcomes(state: BookState): FullOutcome[] {
  const { risk: rules, stakeMin = 1 } = state.rules ?? {};
  if (rules === undefined) return [];
  const leastIn = ({ text }: GameRecord): MinorUnits =>
    trusted(Math.max(1, text.pricing.stakeMin ?? stakeMin));
  return [...state.risk.matches].flatMap(([match, wagers]) => {
    const games = state.risk.gamesAtRisk(match).filter(({ status }) => status === "open");
    const [market] = games;
    if (market === undefined) return [];
    const limit = limitAt(rules.matchMax, sizeOf(state, market));
    if (games.every((game) => wagers.worstAtMost + payoutOf(leastIn(game), trusted(ODDS_MAX)) <= limit))
      return [];
    const all = wagers.of(EVERYBODY);
    const whole = new Outlook(state, market, all);
    wagers.worstAtMost = whole.bestAtAnyScore;
    const asPlaced = outlookAsPlaced(state, market, all) ?? whole;
    return games.flatMap((game) =>
      pricesOf(game).odds.flatMap((odds, position) => {
        const taken = Math.min(whole.bestIfWins(game, position), asPlaced.bestIfWins(game, position));
        const room = Math.floor(limit - taken);
        const isFull = odds > 0 && (room < 1 || capOf(room, trusted<Odds>(odds)) < leastIn(game));
        return isFull ? { gameId: trusted<GameId>(game.text.id), outcome: outcomeKey(position) } : [];
      }),
    );
  });
}
