// Fixtures and facts of a request, as the book takes them.
import type { CommandOf, Facts, UserId } from "@quorumbook/betting-core";
import type { Facts as FactsRequest, FixtureRequest } from "../contract/market-requests.ts";
import { wireTime } from "../contract/wire-time.ts";
import { wireLine, wirePricing } from "./pricing-terms.ts";

/**
 * It has no key: `ref` makes a repeat harmless.
 *
 * @throws ProblemError `invalid_request` with a path inside the fixture
 */
export function fixtureCommand(request: FixtureRequest, actor: UserId): CommandOf<"putFixture"> {
  const { startsAt, markets = [], ...fixture } = request;
  return {
    type: "putFixture",
    actor,
    ...fixture,
    startsAt: wireTime(startsAt, "/startsAt"),
    markets: markets.map(({ line, pricing, ...market }, at) => ({
      ...market,
      ...(line !== undefined && { line: wireLine(line, `/markets/${at}/line`) }),
      pricing: wirePricing(pricing, `/markets/${at}/pricing`),
    })),
  };
}

export function wireFacts({ score, halfTime, ...facts }: FactsRequest): Facts {
  const pair = ([home = 0, away = 0]: readonly number[]) => [home, away] as const;
  return { ...facts, ...(score && { score: pair(score) }), ...(halfTime && { halfTime: pair(halfTime) }) };
}
