// A fixture as clients see it.
import type { FixtureView } from "@quorumbook/betting-core";
import type { FixtureAnswer } from "../contract/market-answers.ts";
import { timeToWire } from "../contract/times.ts";
import { gameAnswer } from "./game-answer.ts";
import { unchanged } from "./unchanged.ts";

export function fixtureAnswer({ startsAt, main, ...fixture }: FixtureView): FixtureAnswer {
  return {
    ...unchanged(fixture),
    startsAt: timeToWire(startsAt),
    ...(main !== undefined && { main: gameAnswer(main) }),
  };
}
