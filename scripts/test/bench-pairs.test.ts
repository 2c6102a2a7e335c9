// @module-tag feature
import { expect, it } from "vitest";
import { ratioRows, takePairs, type Turn } from "../../bench/compare/pairs.ts";
import { costRows, inLockStep } from "../../bench/compare/lock-step.ts";
import { together } from "../../bench/compare/together.ts";

it("two releases go first in turn, and each is compared with its partner of the same pair", async () => {
  let order = "";
  const side =
    (name: string, values: number[]): Turn =>
    async () => {
      order += name;
      return [["per_s", "bets/s", values.shift()!]];
    };
  const pairs = await takePairs(side("a", [999, 10, 60, 40]), side("b", [1, 5, 20, 40]), 1, 3);
  expect(order).toBe("abbaabba");
  expect(ratioRows("singles", pairs)).toEqual([
    { name: "singles.per_s", unit: "bets/s", value: 40, spread: 50, peer: 20, ratio: 2, ratios: [1, 3] },
  ]);
});

it("in lock step, no side begins a wave before all have finished the last", async () => {
  let order = "";
  const loadOf = (name: string, usEach: number) => {
    let us = 1_000;
    const wave = async () => {
      order += name;
      await Promise.resolve();
      order += ".";
      us += 10 * usEach;
      return 10;
    };
    return { wave, cpuUs: () => us };
  };
  expect(await inLockStep([loadOf("a", 3), loadOf("b", 5)], () => order.length < 8)).toEqual([3, 5]);
  expect(order).toBe("ab..ba..");
});

it("a rare cost counts in the ratio of CPU time", () => {
  const samples = [10, 10, 40].map((ours) => ({ ours, theirs: 10, twin: 20 }));
  expect(costRows("singles", samples)).toMatchObject([
    { name: "singles.cpu_us", ratio: 2, ratios: [1, 4] },
    { name: "singles.cpu_us.against_itself", ratio: 1 },
  ]);
});

it("sides start at the same time, and one that fails to start stops the others", async () => {
  const events: string[] = [];
  const startOf = (name: string) => async (use: (side: string) => Promise<void>) => {
    events.push(`start ${name}`);
    await Promise.resolve();
    if (name === "broken") throw new Error("no port");
    await use(name);
    events.push(`stop ${name}`);
  };
  const use = async (sides: string[]) => void events.push(`use ${sides.join()}`);
  await together([startOf("a"), startOf("b")], use);
  expect(events.splice(0)).toEqual(["start a", "start b", "use a,b", "stop a", "stop b"]);
  await expect(together([startOf("a"), startOf("broken")], use)).rejects.toThrow("no port");
  expect(events).toEqual(["start a", "start broken", "stop a"]);
});
