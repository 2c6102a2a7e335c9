// A fixture as clients see it.
import type { FixtureModel, FixtureView } from "@quorumbook/betting-core";
import type { FixtureAnswer } from "../contract/market-answers.ts";
import type { Model } from "../contract/market-requests.ts";
import { oddsToWire, QUARTERS } from "../contract/odds.ts";
import { timeToWire } from "../contract/times.ts";
import { gameAnswer } from "./game-answer.ts";
import { unchanged } from "./unchanged.ts";

export function fixtureAnswer({
  startsAt,
  closesAt,
  live,
  model,
  main,
  ...fixture
}: FixtureView): FixtureAnswer {
  return {
    ...unchanged(fixture),
    startsAt: timeToWire(startsAt),
    ...(closesAt !== undefined && { closesAt: timeToWire(closesAt) }),
    ...(live !== undefined && { live: { ...unchanged(live), at: timeToWire(live.at) } }),
    ...(model !== undefined && { model: modelAnswer(model) }),
    ...(main !== undefined && { main: gameAnswer(main) }),
  };
}

function modelAnswer(model: FixtureModel): Model {
  if (!("from" in model)) return unchanged(model);
  const from = model.from.map(({ type, line, odds }) => ({
    type,
    ...(line !== undefined && { line: line / QUARTERS }),
    odds: odds.map(oddsToWire),
  }));
  return { ...model, from };
}
