// The prices that the leader sends for markets of the model. They follow from the book alone, so `apply` runs no model,
// and a new leader continues where the old one stopped.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import type { Score } from "../../kernel/base/refusal-details.ts";
import { type Odds, SYSTEM, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { isAllDecided } from "../../kernel/games/game-record.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import { isQuotable } from "../../kernel/pricing/quoted.ts";
import { isAbove } from "../../markets/facts.ts";
import { isModelled } from "../../match-model/chances.ts";
import { fitMatch } from "../../match-model/fit-match.ts";
import { allowsThinGuesses, type FixtureModel, overroundOf } from "../../match-model/fixture-model.ts";
import { type MarketQuote, priceMarkets } from "../../match-model/price-markets.ts";
import { canAllowFor, lowestQuotes, modelsAfter } from "../../match-model/red-card.ts";
import type { MatchModel, MatchMoment } from "../../match-model/scores.ts";
import { halfTimeOf, hasBegun, needsLiveScore, isStaleDue } from "../fixtures/fixture-life.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import {
  HALF_MINUTES,
  MINUTE_MS,
  minuteAt,
  phaseEndOf,
  UNANNOUNCED_MINUTES_MAX,
} from "../fixtures/match-clock.ts";
import { modelEndOf } from "../fixtures/price-ends.ts";
import { betDelayOf } from "../fixtures/source-lag.ts";
import { followsTie } from "../fixtures/tie-markets.ts";
import type { SetPrices } from "../prices/set-prices.ts";
import { type MarketRecord, marketsOf } from "./markets-of.ts";
import { onLadder } from "./odds-ladder.ts";

/** Prices in play are sent again after this time. */
const REFRESH_MS = 5_000;
/** Prices in play outlast two missed rounds, such as those of an election. */
const VALID_MS = 15_000;
/**
 * One in a million, in hundred-millionths. Late in a decided match, the whole margin falls on the outcomes that cannot
 * happen any more, so a draw at 0–5 would be offered at odds of about 16.
 */
const CHANCE_IN_PLAY_MIN = 100;

const fits = new WeakMap<FixtureModel, MatchModel | undefined>();

/** The price commands that are due at that time, for at most so many fixtures. */
export function modelPrices(state: BookState, at: number, fixturesMax: number): SetPrices[] {
  const { fixtures } = state;
  const commands: SetPrices[][] = [];
  // Matches in play come first, so that the import of a season does not suspend them.
  for (const ids of [fixtures.modelledInPlay, fixtures.awaitingModel]) {
    for (const id of ids) {
      if (commands.length === fixturesMax) break;
      if (state.freezes.hasId("match", id)) continue;
      const fixture = fixtures.get(id) as FixtureRecord;
      const isSeen = ids === fixtures.awaitingModel && fixtures.modelledInPlay.has(id);
      const prices = isSeen ? [] : pricesDue(state, fixture, at);
      if (prices.length > 0) commands.push(prices);
      else fixtures.awaitingModel.delete(id);
    }
  }
  return commands.flat();
}

/** All markets of a fixture get prices together, so that they are those of one moment. */
function pricesDue(state: BookState, fixture: FixtureRecord, at: number): SetPrices[] {
  const { model } = fixture;
  const isInPlay = hasBegun(fixture, at, state.version);
  const now = isInPlay ? momentOf(fixture, at, state.version) : undefined;
  if (model === undefined || isStaleDue(fixture, at) || (isInPlay && now === undefined)) return [];
  const markets = marketsOf(state, fixture).filter((game) => takesModelPrices(state, game, at));
  // Prices that hold until the end of the phase are the last ones.
  const isOld = (game: MarketRecord): boolean =>
    at >= game.trading.validUntil - VALID_MS + REFRESH_MS &&
    game.trading.validUntil !== modelEndOf(state, game);
  const isDue = (game: MarketRecord): boolean =>
    game.trading.awaitsModel === true || (isInPlay && isOld(game));
  if (!markets.some(isDue)) return [];
  const kinds = markets.map(({ trading }) => trading.kind);
  const waitMs = isInPlay && state.version >= SINCE.keptPrices ? betDelayOf(state.rules, fixture) : 0;
  const isBreak = fixture.live?.phase === "halfTime";
  const moments = now && momentsAfter(now, waitMs, isBreak);
  const prices = quotesByModel(state, model, kinds, moments, fixture.live?.redCards);
  if (prices.length === 0) return [];
  // A request that is still waiting at the end of the half would be refused, so the offer ends one wait earlier.
  const isOffered = markets.map(
    (game) => isBreak || at + waitMs < (modelEndOf(state, game) ?? Number.POSITIVE_INFINITY),
  );
  const isHopeless = ({ chances }: MarketQuote, position: number): boolean =>
    isInPlay && state.version >= SINCE.hopelessOutcomes && chances.wins[position]! < CHANCE_IN_PLAY_MIN;
  return markets.map(({ text, trading }, place) => ({
    type: "setPrices",
    actor: SYSTEM,
    gameId: trusted(text.id),
    odds: prices[place]!.odds.map((odds, position) =>
      isOffered[place] && !isHopeless(prices[place]!, position) ? onTick(odds ?? 0, text.pricing.tick) : 0,
    ),
    ...(isInPlay && { validMs: VALID_MS }),
    ifPriceVersion: trading.priceVersion,
    ...(state.version >= SINCE.salesByWorth && { chances: prices[place]!.chances }),
  }));
}

function takesModelPrices(state: BookState, game: MarketRecord, at: number): boolean {
  const isRunning = game.status === "open" || game.status === "suspended";
  const hasEnded = at >= (modelEndOf(state, game) ?? Number.POSITIVE_INFINITY);
  return isRunning && game.trading.byModel === true && !isAllDecided(game) && !hasEnded;
}

/** Undefined while the model gives no prices in play. */
function momentOf(fixture: FixtureRecord, at: number, version: number): MatchMoment | undefined {
  const { live, model } = fixture;
  if (live === undefined || model === undefined || needsLiveScore(fixture, at)) return undefined;
  if (live.cardsUnknown === true || !canAllowFor(live.redCards)) return undefined;
  if (live.scoredAt !== undefined && at < live.scoredAt + model.pauseMs) return undefined;
  if (at >= (phaseEndOf(live, version) ?? 0)) return undefined;
  const { phase, score } = live;
  const halfTime = halfTimeOf(fixture);
  const running = { minute: minuteAt(live, at), score, ...present("added", live.added) };
  if (halfTime === undefined) return running;
  // A live score that lags behind the recorded half-time says nothing about this moment.
  if (phase === "firstHalf" || isAbove(halfTime, score)) return undefined;
  return phase === "halfTime" ? { minute: HALF_MINUTES, score, halfTime } : { ...running, halfTime };
}

/** The odds of each market, with 0 where it offers nothing. The list is empty if the model has no fit. */
export function oddsByModel(
  state: BookState,
  model: FixtureModel,
  kinds: readonly MarketKind[],
  now?: MatchMoment,
): number[][] {
  return quotesByModel(state, model, kinds, now && possibleMoments(now)).map(({ odds }) =>
    odds.map((each) => each ?? 0),
  );
}

function quotesByModel(
  { rules }: BookState,
  model: FixtureModel,
  kinds: readonly MarketKind[],
  inPlay?: readonly MatchMoment[],
  redCards?: Score,
): MarketQuote[] {
  const fit = fitOf(model);
  if (fit === undefined) return [];
  const overroundBp = (kind: MarketKind): number =>
    overroundOf(model, kind, inPlay !== undefined, allowsThinGuesses(rules));
  const moments = inPlay?.map((now) => ({ overroundBp, now })) ?? [{ overroundBp }];
  const quotes = lowestQuotes(fit, redCards, kinds, moments);
  if (rules?.oddsLadder !== true) return quotes;
  return quotes.map((quote) => ({
    ...quote,
    odds: quote.odds.map((odds) => odds && trusted<Odds>(onLadder(odds))),
  }));
}

/**
 * Where the match may stand when a wait ends. A request is accepted only if nothing has happened by then, so the price of
 * an earlier moment would give its owner those seconds for free. An interval may end at any time.
 */
function momentsAfter(now: MatchMoment, waitMs: number, isBreak: boolean): MatchMoment[] {
  const later = { ...now, minute: now.minute + waitMs / MINUTE_MS };
  return isBreak ? [now, later] : possibleMoments(later);
}

/** Everybody but the model may know the first half's added time. So its prices must be right for little and for much. */
function possibleMoments(now: MatchMoment): MatchMoment[] {
  if (now.minute < HALF_MINUTES || (now.halfTime ?? now.added) !== undefined) return [now];
  return [now, { ...now, added: 0 }, { ...now, added: UNANNOUNCED_MINUTES_MAX }];
}

/** A market's odds without an overround, with null for an outcome that is all but certain. */
export function fairOdds(state: BookState, id: number, at: number): readonly (number | null)[] | undefined {
  const game = state.games.get(id);
  const fixture = game && state.fixtures.of(game);
  const kind = game?.trading?.kind;
  if (fixture?.model === undefined || !kind || !isModelled(kind) || followsTie(fixture, game))
    return undefined;
  const isInPlay = hasBegun(fixture, at, state.version);
  const now = isInPlay ? momentOf(fixture, at, state.version) : undefined;
  const fit = isInPlay && now === undefined ? undefined : fitOf(fixture.model);
  const likeliest = fit && modelsAfter(fit, fixture.live?.redCards)[0];
  return likeliest && priceMarkets(likeliest, [kind], { overroundBp: 0, ...present("now", now) })[0];
}

function fitOf(model: FixtureModel): MatchModel | undefined {
  if (!fits.has(model)) fits.set(model, fitMatch(model));
  return fits.get(model);
}

function onTick(odds: number, tick: number): number {
  const rounded = odds - (odds % tick);
  return isQuotable(rounded, tick) ? rounded : 0;
}
