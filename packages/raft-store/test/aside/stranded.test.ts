// @module-tag long
import { budget } from "@quorumbook/test-support/budget";
import { expect, test } from "vitest";
import { storm, strandingStorm } from "./storm.ts";

const SEEDS = Array.from({ length: budget(8, 1_000, 1) }, (_, at) => at + 1);

test("a majority with a bug never stops, and the cluster serves, among power cuts and partitions", async () => {
  for (const seed of SEEDS) await expect(strandingStorm(seed), `seed ${seed}`).resolves.toBeGreaterThan(0);
});

test("no answer ever changes among bugs of every kind if stranded nodes keep their votes", async () => {
  for (const seed of SEEDS) await expect(storm(seed, true), `seed ${seed}`).resolves.toBeDefined();
});
