// Fixtures, models, live scores and facts of a request, as the book takes them.
import {
  type CommandOf,
  fitMatch,
  fixtureModel,
  type LiveScore,
  type MarketKind,
  type ModelRequest,
  type ReportedFacts,
  standardMarkets,
  type UserId,
} from "@quorumbook/betting-core";
import { invalidField } from "../contract/invalid-field.ts";
import type { Facts, FixtureRequest, LiveBody, Model } from "../contract/market-requests.ts";
import { ProblemError } from "../contract/problem-codes.ts";
import { wireTime } from "../contract/wire-time.ts";
import { wireLine, wireOdds, wirePricing } from "./wire-pricing.ts";

/** The minute of a phase in which no clock runs, unless the request has one. */
const MINUTES: Partial<Record<LiveBody["phase"], number>> = { halfTime: 45, ended: 90, playing: 0, break: 0 };

/**
 * It has no key: `ref` makes a repeat harmless.
 *
 * @throws ProblemError `invalid_request` with a path inside the fixture, or `no_fit`
 */
export function fixtureCommand(
  request: FixtureRequest,
  actor: UserId,
  hasMarkets = false,
): CommandOf<"putFixture"> {
  const { startsAt, closesAt, model, markets = [], ...fixture } = request;
  return {
    type: "putFixture",
    actor,
    ...fixture,
    startsAt: wireTime(startsAt, "/startsAt"),
    ...(closesAt !== undefined && { closesAt: wireTime(closesAt, "/closesAt") }),
    ...(model !== undefined && wireModel(model, "/model", markets.length === 0 && !hasMarkets)),
    markets: markets.map(({ line, pricing = {}, ...market }, at) => ({
      ...market,
      ...(line !== undefined && { line: wireLine(line, `/markets/${at}/line`) }),
      pricing: wirePricing(pricing, `/markets/${at}/pricing`),
    })),
  };
}

/**
 * The book runs no model when it applies a command. So the node tries the fit, and chooses the standard markets.
 *
 * @throws ProblemError `invalid_request` or `no_fit`
 */
export function wireModel(
  { from, expectedGoals, ...others }: Model,
  path: string,
  needsMarkets: boolean,
): { readonly model: ModelRequest; readonly standardMarkets?: readonly MarketKind[] } {
  const sources = from?.map(({ type, line, odds }, at) => ({
    type,
    ...(line !== undefined && { line: wireLine(line, `${path}/from/${at}/line`) }),
    odds: odds.map((each, position) => wireOdds(each, `${path}/from/${at}/odds/${position}`)),
  }));
  const model = fixtureModel({
    ...others,
    ...(sources && { from: sources }),
    ...(expectedGoals && { expectedGoals: pair(expectedGoals) }),
  });
  if ("path" in model) throw invalidField(`${path}/${model.path.replaceAll(".", "/")}`, model.message);
  const fit = fitMatch(model);
  if (fit === undefined) {
    const detail = "No football match has these prices together. Check the odds, their order and the line.";
    throw new ProblemError({ code: "no_fit", detail });
  }
  return { model, ...(needsMarkets && { standardMarkets: standardMarkets(fit) }) };
}

/** @throws ProblemError `invalid_request` */
export function wireLive({ phase, minute = MINUTES[phase], score, halfTime, validMs }: LiveBody): LiveScore {
  if (minute === undefined) throw invalidField("/minute", `is required in the phase ${phase}`);
  return {
    phase,
    minute,
    score: pair(score),
    ...(halfTime && { halfTime: pair(halfTime) }),
    ...(validMs !== undefined && { validMs }),
  };
}

export function wireFacts({
  score,
  halfTime,
  scoreAfterOvertime,
  sets,
  startsAt,
  ...facts
}: Facts): ReportedFacts {
  return {
    ...facts,
    ...(score && { score: pair(score) }),
    ...(halfTime && { halfTime: pair(halfTime) }),
    ...(scoreAfterOvertime && { scoreAfterOvertime: pair(scoreAfterOvertime) }),
    ...(sets && { sets: pair(sets) }),
    ...(startsAt !== undefined && { startsAt: wireTime(startsAt, "/facts/startsAt") }),
  };
}

function pair([home = 0, away = 0]: readonly number[]): readonly [number, number] {
  return [home, away];
}
