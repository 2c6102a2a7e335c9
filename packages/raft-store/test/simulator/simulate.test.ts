// @module-tag long
import { expect, test } from "vitest";
import { budget } from "@quorumbook/test-support/budget";
import type { Mutant } from "../../src/mutants/mutants.ts";
import type { Focus } from "../../src/simulator/cluster/focus.ts";
import { simulate } from "../../src/simulator/cluster/simulate.ts";

const SEEDS = budget(6, 600, 2);
/** Pulses would turn the seed of a bug into another run. */
const WITHOUT_PULSES = { change: { without: ["pulses"] } } as const;

test(`${SEEDS} seeds: all invariants hold under faults, and the healed cluster serves again`, async () => {
  let acknowledged = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const report = await simulate(seed);
    expect(report.failure, `npm run trial -- sim --seed ${seed}`).toBeUndefined();
    acknowledged += report.acknowledged;
  }
  // An idle run would pass every check.
  expect(acknowledged).toBeGreaterThan(50 * SEEDS);
});

test("the same seed gives the same events, and another seed different ones", async () => {
  const [once, again, other] = [await simulate(8), await simulate(8), await simulate(9)];
  expect(again).toEqual(once);
  expect(other.hash).not.toBe(once.hash);
});

test("a new member that receives one entry per round trip gets the time that it needs", async () => {
  expect((await simulate(431_079_694_568, WITHOUT_PULSES)).failure).toBeUndefined();
});

test("a follower whose disk was full catches up in time", async () => {
  expect((await simulate(2270, WITHOUT_PULSES)).failure).toBeUndefined();
});

test.each<Focus>(["slow-disks", "slow-leader"])(
  "a cluster keeps serving with the focus %s",
  async (focus) => {
    for (let seed = 1; seed <= budget(4, 60, 2); seed++) {
      const { failure } = await simulate(seed, { change: { focus } });
      expect(failure, `npm run trial -- sim --seed ${seed} --focus ${focus}`).toBeUndefined();
    }
  },
);

test("lost, late and lying pulses break no invariant, and stopped ones begin elections early", async () => {
  let noticed = 0;
  for (let seed = 1; seed <= budget(2, 100, 2); seed++) {
    const { failure, tallies } = await simulate(seed, { change: { focus: "pulses" } });
    expect(failure, `npm run trial -- sim --seed ${seed} --focus pulses`).toBeUndefined();
    noticed += tallies["a stopped pulse was noticed"] ?? 0;
  }
  expect(noticed).toBeGreaterThan(0);
});

test.each<[Mutant, Focus]>([
  ["ack-before-sync", "conflicts"],
  ["truncate-on-shorter-append", "conflicts"],
  ["vote-for-stale-log", "conflicts"],
  ["read-without-round", "conflicts"],
  ["forward-not-deduplicated", "conflicts"],
  ["no-directory-sync", "crashes"],
])("the bug %s is found within a few seeds", async (mutant, focus) => {
  let found = false;
  for (let seed = 1; seed <= 80 && !found; seed++) {
    const { failure } = await simulate(seed, {
      mutants: new Set([mutant]),
      change: { busy: true, troubledMs: 15_000, focus },
    });
    found = failure !== undefined;
  }
  expect(found).toBe(true);
});
