import { expect, test } from "vitest";
import { OpenMultiples } from "../../src/features/multiples/open-multiples.ts";
import { IdList } from "../../src/kernel/base/columns/id-list.ts";
import { PackedColumn } from "../../src/kernel/base/columns/packed-column.ts";
import { SumColumn } from "../../src/kernel/base/columns/sum-column.ts";
import { Random } from "../support/random.ts";

const ascending = (ids: Iterable<number>): number[] => [...ids].sort((one, other) => one - other);

function repacked(values: readonly unknown[]): unknown[] {
  const column = new PackedColumn();
  for (const [row, value] of values.entries()) column.set(row, value);
  const read = column.freeze();
  return values.map((_, row) => read(row));
}

test("every number comes back exactly, also at the edges of its bytes", () => {
  const near = [-13, -12, -11, -10, -2, -1, 0, 1, 0.5];
  const edges = Array.from({ length: 55 }, (_, bits) => near.map((off) => 2 ** bits + off)).flat();
  const numbers = [...edges, ...edges.map((each) => -each), Number.NaN, Number.POSITIVE_INFINITY];
  expect(repacked(numbers)).toStrictEqual(numbers);
  const lists = numbers.map((each) => [7, each]);
  expect(repacked(lists)).toStrictEqual(lists);
});

test("texts, lists and records come back with their fields in the same order", () => {
  const values = [
    ["", "Zürich 🏆 \ud800".repeat(40), null, undefined, true, false, [], [[{}]]],
    [1, "2", null],
    { one: 1, other: undefined },
    { other: { one: "won" }, one: "lost" },
    JSON.parse('{"__proto__":{"isAdmin":true}}'),
  ];
  expect(repacked(values)).toStrictEqual(values);
  expect(JSON.stringify(repacked(values))).toBe(JSON.stringify(values));
  expect(() => repacked([new Set([1])])).toThrow("only plain data");
});

test("so do more texts and shapes than a column remembers", () => {
  const values = Array.from({ length: 4_200 }, (_, at) => ({ text: `word ${at % 99}`, [`field ${at}`]: at }));
  expect(JSON.stringify(repacked(values))).toBe(JSON.stringify(values));
});

test("rows grow, shrink and go without changing their neighbours or an earlier snapshot", () => {
  const random = new Random(1);
  const column = new PackedColumn<string>();
  const rows = Array.from({ length: 600 }, (): string | undefined => undefined);
  const snapshots = [60, 3, 0, 40, 40].map((lengthMax) => {
    for (let step = 0; step < 5_000; step++) {
      const [row, length] = [random.below(rows.length), random.below(lengthMax)];
      column.set(row, (rows[row] = length === 0 ? undefined : `${step}`.padEnd(length, "x")));
    }
    expect(rows.map((_, row) => column.get(row))).toEqual(rows);
    return { read: column.freeze(), expected: [...rows] };
  });
  for (const { read, expected } of snapshots) expect(rows.map((_, row) => read(row))).toEqual(expected);
});

test("sums stay exact while their pages grow and widen", () => {
  const random = new Random(2);
  const column = new SumColumn();
  const sums = new Map<number, number>();
  for (let step = 1; step < 3_000; step++) {
    const place = random.magnitude(1, 30 * step) - 1;
    const change = random.pick([1, -1]) * random.magnitude(1, 2 ** 31);
    column.add(place, change);
    sums.set(place, (sums.get(place) ?? 0) + change);
  }
  expect([...sums.keys(), 1e6].map((place) => column.get(place))).toEqual([...sums.values(), 0]);
});

test("lists of ids follow what comes and goes in any order", () => {
  const random = new Random(3);
  const [list, open, ids] = [new IdList(), new OpenMultiples(), new Set<number>()];
  for (let step = 0; step < 400; step++) {
    // They lie far apart, so that pages are freed and come back.
    const id = 1 + 1_501 * random.below(30);
    expect([list.has(id), open.revisionOf(id) > 0]).toEqual([ids.has(id), ids.has(id)]);
    if (ids.delete(id)) list.remove(id);
    else {
      ids.add(id);
      list.add(id);
    }
    open.follow(1 + (id % 2), id, ids.has(id));
    expect([[...list.all], open.of(2)]).toEqual([
      ascending(ids),
      ascending(ids).filter((each) => each % 2 === 1),
    ]);
  }
});
