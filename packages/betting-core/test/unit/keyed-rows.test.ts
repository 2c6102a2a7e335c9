// @module-tag long
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { KeyedRows } from "../../src/kernel/base/columns/keyed-rows.ts";

const value = fc.oneof(
  fc.integer({ min: -9, max: 9 }),
  fc.constantFrom(2 ** 15, -(2 ** 31) - 1, 2 ** 32, 2 ** 40),
);
const changes = fc.array(fc.tuple(value, value), { maxLength: 60, size: "max" });

test("keyed rows hold what a map holds, and a frozen copy stays what it was", async () => {
  await fc.assert(
    fc.property(changes, changes, (before, after) => {
      const [rows, sums] = [new KeyedRows(2), new Map<number, number>()];
      const moments = [before, after].map((steps) => {
        for (const [key, change] of steps) {
          rows.add(rows.find(key) < 0 ? rows.append(key) : rows.find(key), 1, change);
          sums.set(key, (sums.get(key) ?? 0) + change);
        }
        return { frozen: rows.freeze(), cells: [...sums].flat() };
      });
      for (const { frozen, cells } of moments) {
        const restored = new KeyedRows(2);
        restored.restore(frozen.cells(0, 5));
        restored.restore(frozen.cells(5, 100));
        expect(restored.freeze().cells(0, 100)).toEqual(cells);
        const keys = cells.filter((_, at) => at % 2 === 0);
        if (after.length % 2 === 0) keys[restored.append(77)] = 77;
        expect(keys.map((key) => restored.find(key))).toEqual([...keys.keys()]);
      }
    }),
  );
});

test.each([100, 16_384, 16_385, 40_000])("%i rows shrink and grow again behind a frozen copy", (count) => {
  const rows = new KeyedRows(2);
  // Every two keys have the same hash.
  const keys = Array.from({ length: count }, (_, at) => 7 * (at >> 1) - 50 + (at % 2) * 2 ** 32);
  const cells = keys.flatMap((key, at) => [key, at ** 3]);
  rows.restore(cells.slice(0, 20));
  for (const [at, key] of keys.entries()) if (rows.find(key) < 0) rows.set(rows.append(key), 1, at ** 3);
  const [frozen, kept] = [rows.freeze(), count >> 2];
  while (rows.size > kept) rows.removeLast();
  expect(keys.filter((key, at) => rows.find(key) !== (at < kept ? at : -1))).toEqual([]);
  expect(keys.slice(kept).filter((key) => rows.get(rows.append(key), 1) !== 0)).toEqual([]);
  expect(keys.filter((key, at) => rows.find(key) !== at)).toEqual([]);
  expect(frozen.cells(0, count).join()).toBe(cells.join());
});
