// The formula of docs/reference/draws.md, and the claims to which it applies.

import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { drawNumber, explainDraw, verifyDraw } from "../../src/index.ts";

const hashOf = (hex: string) => hash("sha256", Buffer.from(hex, "hex"));
const eightBytes = (value: number) => value.toString(16).padStart(16, "0");
const SEED = "11".repeat(32);
const CLAIM = {
  gameId: 1,
  commitments: [hashOf(SEED)],
  seeds: [SEED],
  weights: [1, 1],
  closing: { size: 3, root: "ab".repeat(32) },
};

/** The first sixteen words of a key. */
function wordsOf(key: Buffer): number[] {
  const digits = [0, 1].map((count) => hashOf(key.toString("hex") + eightBytes(count))).join("");
  return digits.match(/.{8}/g)!.map((word) => Number.parseInt(word, 16));
}

test("words from the bound on are skipped, even all eight of a hash", () => {
  const key = Buffer.alloc(32);
  key.writeUInt16BE(266);
  const words = wordsOf(key);
  const bound = Math.min(...words.slice(0, 8));
  // No greater multiple of such a number fits into a word.
  expect(bound).toBeGreaterThan(2 ** 31);
  expect(drawNumber(key, bound)).toBe(words.find((word) => word < bound));
});

test("a number enters the key with all of its eight bytes", () => {
  const gameId = 2 ** 56;
  const parts = [
    Buffer.from("quorumbook draw 1\n").toString("hex"),
    eightBytes(gameId),
    eightBytes(3),
    CLAIM.closing.root,
    SEED,
  ];
  expect(explainDraw({ ...CLAIM, gameId }).mixed?.key).toBe(hashOf(parts.join("")));
});

test.each([1, 2 ** 32])("the only outcome with a chance wins, if its weight is %i", (weight) => {
  expect(verifyDraw({ ...CLAIM, weights: [0, weight, 0] })).toEqual({ valid: true, winner: "opt2" });
});

test.each([
  { commitments: [], seeds: [] },
  { weights: [] },
  { weights: [2, -1] },
  { weights: [1, 0.5] },
  { weights: [2 ** 32, 1] },
])("a claim with %j is malformed", (more) => {
  expect(verifyDraw({ ...CLAIM, ...more })).toEqual({ valid: false, fault: "malformed" });
});

test("a key that is text is the caller's mistake", () => {
  expect(() => Reflect.apply(drawNumber, undefined, ["key", 2])).toThrow("key must be a Uint8Array");
});
