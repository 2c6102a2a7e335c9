import { expect, test } from "vitest";
import { Deadlines } from "../../src/kernel/games/deadlines.ts";
import { NONE } from "../../src/kernel/games/game-record.ts";

test("a long list forgets the rows that have lost their deadline, and keeps the others in order", () => {
  const times = new Map<number, number>();
  let looks = 0;
  const deadlines = new Deadlines((id) => {
    looks++;
    return times.get(id) ?? NONE;
  });
  for (let id = 1; id <= 5_000; id++) {
    times.set(id, 10_000 - id);
    deadlines.watch(id);
    if (id % 1_000 !== 0) times.delete(id);
  }
  times.set(7, 10_000);
  deadlines.watch(7);
  looks = 0;
  const due: number[] = [];
  for (let id = deadlines.due(10_000); id !== 0; id = deadlines.due(10_000)) {
    due.push(id);
    times.delete(id);
  }
  expect(due).toEqual([5_000, 4_000, 3_000, 2_000, 1_000, 7]);
  expect(looks).toBeLessThan(2_100);
});
