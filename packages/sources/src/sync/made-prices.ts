// The prices that a source does not quote: those of a model, of a guess, and of who goes through.
import { GUESSED_OVERROUND_BP, isGuessed, SPORT } from "@quorumbook/betting-core/internal";
import type { Rules } from "@quorumbook/client";
import { expectedGoalsOf, fairMarketsOf, guessInWords } from "../guess/guessed-prices.ts";
import { sportOfMatch } from "../guess/played.ts";
import type { Market, Match, Start } from "../match.ts";
import { isOfferedAsTie } from "../shape/with-ties.ts";
import { type Fixture, hasBegun } from "./book.ts";
import { marketsOfModel, type Model, openingOdds, tieMarketOf } from "./modelled-markets.ts";
import type { OfferContext } from "./offer.ts";
import { roundedOdds, withOverround } from "./quoted-markets.ts";

/** The fields of an import that hold a guess, with its main market and its grounds. */
interface GuessedOffer {
  readonly prices: object;
  readonly main: Market;
  readonly words: string;
  /** Neither side has a result or a rating, and the book has no price yet. All such matches get the same guess. */
  readonly isBlind: boolean;
}

/** Whether a fixture has prices from odds or from a trader, which are better than any guess. */
export function hasOwnPrices({ gameIds, model, guess }: Fixture): boolean {
  return gameIds.length > 0 && (model === undefined ? guess === undefined : !isGuessed(model));
}

export function guessedOffer(
  match: Match,
  start: Start,
  known: Fixture | undefined,
  context: OfferContext,
): GuessedOffer | undefined {
  const { history, rules } = context;
  const sport = sportOfMatch(match);
  const hasModel = SPORT[sport].markets === "goalModel";
  if (history === undefined || rules.refuseGuessedPrices || match.participants.length !== 2) return undefined;
  if (known !== undefined && hasOwnPrices(known)) return undefined;
  const guess = history.guessOf(match, start.at, known);
  const mark = { guess: { unknownSides: guess.unknownSides } };
  const words = guessInWords(guess);
  const isBlind = guess.unknownSides.length === 2 && (known?.gameIds.length ?? 0) === 0;
  if (!hasModel) {
    const markets = fairMarketsOf(sport, guess).map((market) => offered(market, rules));
    return (
      markets[0] && { prices: { ...mark, markets: markets.map(asked) }, main: markets[0], words, isBlind }
    );
  }
  const model = {
    expectedGoals: expectedGoalsOf(guess),
    overroundBp: GUESSED_OVERROUND_BP,
    guessed: true as const,
  };
  const prices = { ...mark, ...modelledPrices(match, model, known, context) };
  return {
    prices,
    isBlind,
    main: { type: "1x2", odds: openingOdds({ ...model, ...overroundsOf(model, rules) }) },
    words: prices.markets?.some(({ type }) => type === "winner") ? `and who goes through, ${words}` : words,
  };
}

/** The fields `model` and `markets` of an import. Without `markets`, the book opens the standard ones. */
export function modelledPrices(
  match: Match,
  model: Model,
  known: Fixture | undefined,
  context: OfferContext,
) {
  const { listing, rules } = context;
  const through = whoGoesThrough(match, model, known, context);
  const namesAll = (known?.gameIds.length ?? 0) === 0 && (!listing.hasHalfTime || through.length > 0);
  const markets = [...(namesAll ? marketsOfModel(model, listing.hasHalfTime) : []), ...through];
  return {
    model: { ...model, ...overroundsOf(model, rules) },
    markets: markets.length > 0 ? markets : undefined,
  };
}

/** What a person must know if a match was offered as a whole tie, and turns out to be one of its legs. */
export function lateLegDoubt({ stage, mistakenLeg }: Match, known: Fixture | undefined): string | undefined {
  const ref =
    stage === "series" && known?.state === "scheduled" && isOfferedAsTie(known) ? known.ref : mistakenLeg;
  return (
    ref && `its sides now meet twice, but "To qualify" of ${ref} was priced for one match. Void that market`
  );
}

/** The model prices a single match by itself. It knows no first leg, so a second leg gets quoted odds. */
function whoGoesThrough(
  match: Match,
  model: Model,
  known: Fixture | undefined,
  { rules, now }: OfferContext,
): { type: string }[] {
  if (known !== undefined && hasBegun(known, now)) return [];
  const tie = match.tie ?? (known === undefined ? match.foundTie : known.tie);
  if (tie === undefined)
    return match.stage === "knockOut" && known?.stage !== "series" ? [{ type: "winner" }] : [];
  const market = tie.leg === 2 && match.lead !== undefined ? tieMarketOf(model, match.lead) : undefined;
  return market === undefined ? [] : [asked(offered(market, rules))];
}

/** Fair odds with the overround of a guess. */
function offered(market: Market, rules: Rules): Market {
  const { overroundBp = GUESSED_OVERROUND_BP } = overroundsOf({ overroundBp: GUESSED_OVERROUND_BP }, rules);
  return { ...market, odds: roundedOdds(withOverround(market, overroundBp), rules.pricing.tick) };
}

function asked({ type, odds }: Market) {
  return { type, pricing: { odds } };
}

/** What the rule `overroundBp` changes in a model. With real money, a guess and the prices in play keep their wide ones. */
function overroundsOf(model: Model | { readonly overroundBp: number }, { overroundBp, payments }: Rules) {
  if (overroundBp === undefined) return {};
  if (payments === "none") return { overroundBp, inPlayOverroundBp: overroundBp };
  return { overroundBp: Math.max(overroundBp, "overroundBp" in model ? model.overroundBp : 0) };
}
