// @module-tag long
// Over many draws, each outcome comes up as often as its chance says.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fromHex, toHex } from "../../src/kernel/base/hash/hex.ts";
import { sha256 } from "../../src/kernel/base/hash/sha256.ts";
import { drawNumber, type DrawView, gameId, unixMillis, verifyDraw } from "../../src/index.ts";
import { budget } from "../support/budget.ts";

const SEEDS = ["11", "22", "33"].map((byte) => byte.repeat(32));
const COMMITMENTS = SEEDS.map((seed) => toHex(sha256(fromHex(seed) as Uint8Array)));

test("draws are uniformly distributed, for every number of outcomes", () => {
  // 3, 7 and 10 000 do not divide 2^32: taking words modulo them without rejection would favour the small numbers,
  // though by too little for this test to see; that is what the next one is for.
  for (const [below, bound] of [
    [2, 15.1],
    [3, 18.4],
    [7, 27.9],
    [32, 72.1],
  ] as const) {
    const counts = Array.from({ length: below }, () => 0);
    const draws = budget(1_000_000, 1_000_000, 100_000);
    const key = new Uint8Array(32);
    const view = new DataView(key.buffer);
    for (let number = 0; number < draws; number++) {
      view.setUint32(0, number);
      const drawn = drawNumber(key, below);
      counts[drawn] = (counts[drawn] ?? 0) + 1;
    }
    const expected = draws / below;
    const chiSquare = counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
    // A fair draw passes 9 999 times in 10 000. The keys are fixed, so the test is not flaky.
    expect(chiSquare, `${below} outcomes`).toBeLessThan(bound);
  }
});

test("rejection sampling avoids modulo bias", () => {
  // With 3 · 2^30 chances a quarter of all words is refused: without rejection the first third would come up twice
  // as often as each other one.
  const below = 3 * 2 ** 30;
  const counts = [0, 0, 0];
  const key = new Uint8Array(32);
  for (let number = 0; number < 30_000; number++) {
    new DataView(key.buffer).setUint32(4, number);
    const third = Math.floor(drawNumber(key, below) / 2 ** 30);
    counts[third] = (counts[third] ?? 0) + 1;
  }
  for (const count of counts) expect(Math.abs(count - 10_000)).toBeLessThan(400);
});

test("outcomes follow the prior's probabilities, and one with probability 0 never wins", () => {
  const draw: DrawView = {
    gameId: gameId(1),
    commitments: COMMITMENTS,
    seeds: SEEDS,
    revealBy: unixMillis(0),
    weights: [7_000, 0, 3_000],
    closing: null,
  };
  const counts = new Map<string, number>();
  const draws = 20_000;
  for (let size = 0; size < draws; size++) {
    const verdict = verifyDraw({ ...draw, closing: { size, root: "ab".repeat(32) } });
    if (verdict.valid) counts.set(verdict.winner, (counts.get(verdict.winner) ?? 0) + 1);
  }
  expect(counts.get("opt2")).toBeUndefined();
  expect(Math.abs((counts.get("opt1") ?? 0) / draws - 0.7)).toBeLessThan(0.013);
  expect((counts.get("opt1") ?? 0) + (counts.get("opt3") ?? 0)).toBe(draws);
});

test("a number drawn is always below its bound", async () => {
  await fc.assert(
    fc.property(
      fc.uint8Array({ minLength: 32, maxLength: 32 }),
      fc.integer({ min: 1, max: 2 ** 32 }),
      (key, below) => {
        const number = drawNumber(key, below);
        expect(Number.isInteger(number) && number >= 0 && number < below).toBe(true);
      },
    ),
  );
});
