// A simulated race. Each place goes to one of the runners that are left, by their strengths.
import type { NewFixture } from "@quorumbook/client";
import { drawOne } from "./play-match.ts";

const FIRST_NAMES = ["Quiet", "Northern", "Copper", "Second", "Midnight", "Paper", "Amber", "Steady"];
const LAST_NAMES = ["Quorum", "Heartbeat", "Ledger", "Majority", "Snapshot", "Ballot", "Harbour", "Replica"];
const PLACES = 3;
const OVERROUND = 1.15;

export interface Race {
  readonly participants: readonly string[];
  readonly markets: NonNullable<NewFixture["markets"]>;
  /** Positions from 1, the winner first. */
  readonly order: readonly (readonly number[])[];
}

export function drawRace(random: () => number): Race {
  const strengths = FIRST_NAMES.map(() => 1 + 5 * random() ** 2);
  const runners = strengths.map((_, at) => at);
  const shuffled = (weightOf: (runner: number) => number): number[] => {
    const order: number[] = [];
    while (order.length < runners.length) {
      order.push(
        drawOne(
          runners.filter((runner) => !order.includes(runner)),
          weightOf,
          random,
        ),
      );
    }
    return order;
  };
  const marketOf = (places: number) => {
    const odds = runners.map((runner) => roundedDown(1 / (chanceOf(runner, strengths, places) * OVERROUND)));
    return { type: "outright" as const, line: places, pricing: { odds } };
  };
  return {
    participants: shuffled(() => 1).map((last, at) => `${FIRST_NAMES[at]} ${LAST_NAMES[last]}`),
    markets: [marketOf(1), marketOf(PLACES)],
    order: shuffled((runner) => strengths[runner] ?? 0).map((runner) => [runner + 1]),
  };
}

/** Long odds are whole numbers, which fit their buttons. */
function roundedDown(odds: number): number {
  return odds >= 10 ? Math.floor(odds) : Math.max(1.01, Math.floor(100 * odds) / 100);
}

/** The chance that the runner is among the first `places`. Runners that have a place already have no strength. */
function chanceOf(runner: number, strengths: readonly number[], places: number): number {
  if (places === 0) return 0;
  const total = strengths.reduce((sum, strength) => sum + strength);
  const given = (first: number) =>
    first === runner ? 1 : chanceOf(runner, strengths.with(first, 0), places - 1);
  return strengths.reduce((sum, strength, first) => sum + (strength / total) * given(first), 0);
}
