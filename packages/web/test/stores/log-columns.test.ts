import { expect, test } from "vitest";
import { type LogColumns, nextColumns } from "../../src/stores/log-columns.ts";

const up = (lastIndex: number) => ({ reachable: true, lastIndex });
const emptyAt = ({ ends }: LogColumns, lastIndex: number) => ends.filter((index) => index > lastIndex).length;

test("a busy, healthy cluster has full logs, although its reports are up to two seconds old", () => {
  let columns: LogColumns | undefined;
  for (let now = 3_000; now < 20_000; now += 1_000) {
    columns = nextColumns(columns, [up(now), up(now - 700), up(now - 2_000)], now);
    expect([columns.ends.length, emptyAt(columns, now - 2_000)]).toEqual([32, 0]);
  }
  expect(columns?.history).toHaveLength(4);
});

test("a dead node falls behind, stays in sight, and catches up", () => {
  const dead = { reachable: false, lastIndex: 1_000 };
  expect(emptyAt(nextColumns(undefined, [up(1_010), dead], 0), 1_000)).toBe(10);
  const far = nextColumns(undefined, [up(1_400), dead], 0);
  expect([far.entriesEach, emptyAt(far, 1_000)]).toEqual([16, 25]);
  const back = nextColumns(far, [up(1_400), up(1_395)], 1_000);
  expect(emptyAt(back, 1_395)).toBe(5);
  expect(emptyAt(nextColumns(back, [up(1_400), up(1_400)], 2_000), 1_400)).toBe(0);
});

test("a running node that is stuck is behind after three seconds", () => {
  const nodes = [up(110), up(100)];
  expect(emptyAt(nextColumns(nextColumns(undefined, nodes, 0), nodes, 3_000), 100)).toBe(10);
});
