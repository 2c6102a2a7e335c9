import { expect, test } from "vitest";
import { busyDay } from "../size/busy-day.ts";

test.each([0, 1])("a draft ends if its segment is stored after %i of its steps", (taken) => {
  const desk = busyDay(4);
  for (const fixtureId of [1, 2]) desk.record({ state: "final", score: [1, 0] }, { fixtureId });
  desk.policy = { rows: 1_000 };
  desk.age(100);
  desk.policy = { rows: 8 };
  const steps = desk.book.archive.next(desk.policy)!.blocks();
  for (let step = 0; step < taken; step++) expect(steps.next().done).toBe(false);
  expect(desk.storeNext()).toBe(true);
  expect([...steps]).toEqual([]);
});
