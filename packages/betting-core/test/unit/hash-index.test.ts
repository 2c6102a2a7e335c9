// @module-tag long
// Tests the hash index against a Map, and against crafted hashes.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { HashIndex, type Match } from "../../src/kernel/base/columns/hash-index.ts";
import { Scatter } from "../../src/kernel/base/columns/scatter.ts";
import { atOnce, eachOf, eachRow } from "../../src/kernel/base/steps.ts";

test("finds exactly the values it holds, through collisions, removals, growth and bulk building", async () => {
  // Few different hashes: all in one shard, many with the same home, some of them at its end.
  const hash = fc.oneof(fc.integer({ min: 0, max: 6 }), fc.integer({ min: 0x3f_fff9, max: 0x3f_ffff }));
  const deed = fc.tuple(fc.constantFrom("insert" as const, "insert" as const, "remove" as const), hash);
  await fc.assert(
    fc.property(fc.array(deed, { maxLength: 120, size: "max" }), (deeds) => {
      const index = new HashIndex();
      const model = new Map<number, number>();
      const hashOf = (value: number): number => deeds[value - 1]?.[1] ?? -1;
      for (const [at, [what, sought]] of deeds.entries()) {
        const held = [...model.keys()].filter((value) => hashOf(value) === sought);
        const oldest = held[0] ?? 0;
        expect(index.find(sought, only(oldest))).toBe(oldest);
        if (what === "insert") {
          index.insert(sought, at + 1);
          model.set(at + 1, sought);
        } else if (oldest !== 0) {
          index.remove(sought, oldest);
          model.delete(oldest);
        }
      }
      const made = new HashIndex();
      atOnce(made.fill(model.size, (take) => eachOf(model, ([value, itsHash]) => take(itsHash, value))));
      for (const [value, itsHash] of model) {
        expect(index.find(itsHash, only(value))).toBe(value);
        expect(made.find(itsHash, only(value))).toBe(value);
      }
    }),
    { numRuns: 300 },
  );
});

test("crafted hashes are found as fast as others, also in an index built in bulk", () => {
  const count = 200_000;
  const scatter = new Scatter();
  const began = process.cpuUsage();
  const grown = new HashIndex();
  for (let value = 1; value <= count; value++) grown.insert(scatter.of(0, value), value);
  const made = new HashIndex();
  atOnce(made.fill(count, (take) => eachRow(1, count, (value) => take(scatter.of(0, value), value))));
  let missed = 0;
  for (let value = 1; value <= count; value++) {
    const hash = scatter.of(0, value);
    const sought = only(value);
    if (grown.find(hash, sought) !== value || made.find(hash, sought) !== value) missed++;
  }
  expect(missed).toBe(0);
  expect(grown.find(scatter.of(0, count + 1), only(count + 1))).toBe(0);
  // It takes a fraction of a second of CPU time. As one long run it would take minutes.
  const { user, system } = process.cpuUsage(began);
  expect((user + system) / 1_000).toBeLessThan(5_000);
});

test("each secret makes other hashes collide", () => {
  const shardsOf = (secret: Uint32Array): number[] => {
    const scatter = new Scatter(secret);
    return Array.from({ length: 1_000 }, (_, hash) => scatter.of(0, hash) >>> 22);
  };
  const one = shardsOf(Uint32Array.of(0xa4093822, 0x299f31d0, 0x082efa98, 0xec4e6c89));
  const other = shardsOf(Uint32Array.of(0x452821e6, 0x38d01377, 0xbe5466cf, 0x34e90c6c));
  expect(one.filter((shard, at) => shard === other[at]).length).toBeLessThan(20);
});

function only(value: number): Match {
  return { matches: (each) => each === value };
}
