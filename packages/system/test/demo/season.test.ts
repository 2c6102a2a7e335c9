import { fairChances, fitMatch } from "@quorumbook/betting-core";
import { expect, test } from "vitest";
import { CLUB_LOOKS } from "../../src/demo/clubs.ts";
import { drawGoals, liveAt, MATCH_MS } from "../../src/demo/play-match.ts";
import { drawRace } from "../../src/demo/race.ts";
import { expectedGoalsOf, readSeason } from "../../src/demo/season.ts";

/** Park and Miller's generator. */
function seeded(seed: number): () => number {
  return () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
}

test("the season always has live matches, and no club plays two at once", async () => {
  const season = await readSeason();
  expect([season.length, season.at(-1)?.round]).toEqual([380, 38]);
  for (const match of season) {
    const live = season.filter(
      ({ kickOffMs }) => kickOffMs <= match.kickOffMs && match.kickOffMs < kickOffMs + MATCH_MS,
    );
    const clubs = live.flatMap(({ sides }) => sides);
    expect(new Set(clubs).size).toBe(clubs.length);
    expect(live.length).toBeGreaterThanOrEqual(match.round === 1 || match.round === 38 ? 1 : 3);
    expect(Math.max(...expectedGoalsOf(match))).toBeLessThan(5);
    expect(match.sides.filter((club) => !(club in CLUB_LOOKS))).toEqual([]);
  }
});

test("matches end as often in each way as the model's prices say", () => {
  const [random, expectedGoals, matches] = [seeded(1), [1.8, 1] as const, 3_000];
  const counts = [0, 0, 0];
  for (let match = 0; match < matches; match++) {
    const { phase, score } = liveAt(drawGoals(expectedGoals, random), MATCH_MS);
    if (phase === "ended") counts[1 - Math.sign(score[0]! - score[1]!)]! += 1;
  }
  for (const [outcome, chance] of fairChances(fitMatch({ expectedGoals })!, { type: "1x2" }).entries()) {
    expect(Math.abs(counts[outcome]! / matches - chance)).toBeLessThan(0.025);
  }
});

test("a race's prices leave the house its edge, also on places", () => {
  const { markets, order } = drawRace(seeded(2));
  expect(order.flat().toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  for (const { line = 1, pricing } of markets) {
    expect(pricing.odds!.reduce<number>((sum, odds) => sum + 1 / odds!, 0) / line).toBeCloseTo(1.15, 1);
  }
});
