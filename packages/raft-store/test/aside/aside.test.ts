// @module-tag long
import { budget } from "@quorumbook/test-support/budget";
import { expect, test } from "vitest";
import { STORIES } from "./stories.ts";
import { storm } from "./storm.ts";

const seeds = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

test.each(Object.entries(STORIES))("%s", async (_, story) => {
  for (const seed of seeds(budget(2, 50, 1)))
    await expect(story(seed), `seed ${seed}`).resolves.toBeUndefined();
});

test("no answer ever changes among failing entries, killed leaders, partitions, snapshots and upgrades", async () => {
  const met = { setAside: 0, ordered: 0, restored: 0 };
  for (const seed of seeds(budget(16, 2_000, 3))) {
    const weather = await storm(seed).catch((cause: unknown) => {
      throw new Error(`storm(${seed}) fails`, { cause });
    });
    met.setAside += weather.setAside - 1;
    met.ordered += weather.ordered;
    met.restored += weather.restored;
  }
  expect(Math.min(...Object.values(met)), JSON.stringify(met)).toBeGreaterThan(0);
});
