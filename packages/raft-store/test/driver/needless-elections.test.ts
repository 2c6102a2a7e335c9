// @module-tag long
import { budget } from "@quorumbook/test-support/budget";
import { expect, test } from "vitest";
import { electionsOn, type Network } from "./watched-group.ts";

const HALF_AN_HOUR_MS = 1_800_000;
const SEEDS = budget(1, 6, 1);
const SLOW = { delayMs: 80, jitterMs: 40 };

test.each<[string, Network]>([
  ["delays packets by 80 ± 40 ms", SLOW],
  ["also loses 5 % of them", { ...SLOW, loss: 0.05 }],
  ["is fast, and loses 5 %", { delayMs: 1, jitterMs: 0.5, loss: 0.05 }],
])("a network that %s causes no election in half an hour", (_, network) => {
  for (let seed = 1; seed <= SEEDS; seed++) expect(electionsOn(network, HALF_AN_HOUR_MS, seed).terms).toBe(0);
});

test("where links stall so often that the election time-out fires, pulses begin no election", () => {
  const network = { ...SLOW, stalls: { everyMs: 5_000, meanMs: 120 } };
  const runs = Array.from({ length: SEEDS + 1 }, (_, at) => electionsOn(network, HALF_AN_HOUR_MS, at + 1));
  expect(runs.some(({ terms }) => terms > 0)).toBe(true);
  expect(runs.filter(({ termsByAlarm }) => termsByAlarm > 0)).toEqual([]);
});
