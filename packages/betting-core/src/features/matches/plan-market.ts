// What one market of an import would be: a new market, or new prices of a known one.

import type { BookState } from "../../all-features/book-state.ts";
import { type FieldFault, invalid } from "../../kernel/base/rejected.ts";
import { type GameId, ODDS_SCALE, OUTCOMES_MAX, trusted } from "../../kernel/base/units.ts";
import type { Pricing } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type NewGame, repeatedIn } from "../../kernel/games/create-game.ts";
import { gamePricing } from "../../kernel/games/game-pricing.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import { rulesOf } from "../../kernel/house/rules.ts";
import { withLimit } from "../../kernel/pricing/filled-pricing.ts";
import { formOf, normalKind, placesOf } from "../../markets/market-kind.ts";
import { outcomeNames, questionOf } from "../../markets/market-names.ts";
import { oneSidedFault } from "../../markets/possible-scores.ts";
import { sportOf } from "../../markets/sport.ts";
import { isModelled } from "../../match-model/chances.ts";
import { timesOf } from "../fixtures/fixture-life.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { GUESS_REFUSED, refusesGuess } from "../fixtures/refused-prices.ts";
import { oddsFault, offeredOdds, quoteFault } from "../prices/set-prices.ts";
import type { MarketRecord } from "./markets-of.ts";
import type { MarketRequest } from "./put-fixture.ts";

export type NewMarket = NewGame & { readonly kind: MarketKind; readonly byModel: boolean };

export interface NewPrices {
  readonly gameId: GameId;
  readonly odds: readonly number[];
}

export function planMarket(
  state: BookState,
  fixture: FixtureRecord,
  request: MarketRequest,
): NewMarket | FieldFault {
  const kind = normalKind(request);
  const labels = outcomeNames(kind, fixture.participants);
  if (labels.length > OUTCOMES_MAX)
    return invalid(
      "type",
      `would have more than ${OUTCOMES_MAX} outcomes; ask this question for points, without a market`,
    );
  const twice = repeatedIn(labels);
  if (twice !== undefined)
    return invalid("type", `would have two outcomes called "${twice}"; rename a participant`);
  const oneSided = state.version < SINCE.possibleScores ? undefined : oneSidedFault(kind, sportOf(fixture));
  if (oneSided !== undefined) return oneSided;
  const asked = request.pricing;
  const byModel = (asked.odds ?? asked.prior) === undefined;
  if (byModel && fixture.model === undefined)
    return invalid(
      "pricing",
      `must have odds or prior${state.version < SINCE.matchModel ? "" : ", unless the fixture has a model"}`,
    );
  if (byModel && refusesGuess(state, fixture.model))
    return invalid("pricing", `must have odds or prior, because the model ${GUESS_REFUSED}`);
  if (byModel && !isModelled(kind))
    return invalid("pricing", "must have odds or prior, because the model does not price this period");
  if (byModel && (asked.strategy ?? "quoted") !== "quoted")
    return invalid("pricing", `must have a prior with the strategy ${asked.strategy}`);
  // A market of the model offers nothing until the leader's prices arrive.
  const priced = byModel ? { ...asked, odds: labels.map(() => 0) } : asked;
  const pricing = gamePricing(state, marketPricing(state, fixture.id, priced), labels.length, formOf(kind));
  if ("path" in pricing) return pricing;
  const question = questionOf(kind, fixture.name, sportOf(fixture));
  const times = timesOf(fixture, state.version);
  return {
    question,
    category: "real",
    labels,
    pricing,
    ...times,
    kind,
    places: placesOf(kind),
    fixture: fixture.id,
    byModel,
  };
}

/** Whether the import has other odds than the market, and the market could take new ones. */
export function hasOtherOdds(
  state: BookState,
  game: MarketRecord,
  { pricing: { odds } }: MarketRequest,
): boolean {
  const { status, text } = game;
  if (odds === undefined || text.pricing.strategy !== "quoted") return false;
  if (status !== "open" && status !== "suspended") return false;
  // The odds that a goal has put out of date are no new prices, even if the same file is sent again.
  return offeredOdds(state, game, odds).join() !== offeredOdds(state, game, text.virtual).join();
}

export function planPrices(
  state: BookState,
  game: MarketRecord,
  odds: readonly number[],
): NewPrices | FieldFault {
  const wrong = oddsFault(state, game, odds) ?? quoteFault(state, game, odds);
  if (wrong === undefined) return { gameId: trusted(game.text.id), odds };
  const tick = game.text.pricing.tick / ODDS_SCALE;
  return invalid(
    "odds",
    wrong.code === "invalid_request" ? wrong.message : `must be multiples of ${tick} above 1`,
  );
}

/** What a market asks for, with the limit that a quoted one gets from its fixture or from the rules. */
export function marketPricing(state: BookState, fixture: number, asked: Partial<Pricing>): Partial<Pricing> {
  if (asked.odds === undefined) return asked;
  return withLimit(asked, state.fixtureLimits.get(fixture) ?? rulesOf(state).pricing.marginMax);
}
