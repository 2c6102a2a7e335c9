import { expect, test } from "vitest";
import { LogRetention } from "../../src/driver/snapshots/log-retention.ts";
import { logIndex } from "../../src/units.ts";

const through = (cut: LogRetention, mayGo: number, fetched: number): number =>
  cut.through(logIndex(mayGo), logIndex(fetched));

test("entries that all followers have are deleted as far as the snapshot allows", () => {
  const cut = new LogRetention();
  expect(through(cut, 100, 150)).toBe(100);
  expect(through(cut, 200, 210)).toBe(200);
});

test("entries that a follower needs are kept for exactly one more snapshot", () => {
  const cut = new LogRetention();
  expect(through(cut, 100, 40)).toBe(40);
  expect(through(cut, 200, 150)).toBe(150);
  expect(through(cut, 300, 160)).toBe(200);
});
