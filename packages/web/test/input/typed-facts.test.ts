import { expect, test } from "vitest";
import { isCorrection, placeOf, readFacts } from "../../src/input/typed-facts.ts";

function read(fields: string) {
  const form = new FormData();
  for (const [name, value] of new URLSearchParams(fields)) form.append(name, value);
  return readFacts(form);
}

test("each ending takes only the scores that belong to it", () => {
  expect(read("state=final&score=2-1&halfTime=")).toEqual({ state: "final", score: [2, 1] });
  expect(read("state=halfTime&score=2-1&halfTime=1-0")).toEqual({ state: "halfTime", halfTime: [1, 0] });
  expect(read("state=abandoned&score=")).toEqual({ state: "abandoned" });
  expect(read("state=postponed&score=2-1")).toEqual({ state: "postponed" });
  expect(read("state=abandoned&score=2-")).toMatch(/Enter a score/);
});

test("equal places are a tie, and a gap is refused", () => {
  const order = [[2, 4], [1]];
  expect(read("state=final&place=3&place=1&place=&place=1")).toEqual({ state: "final", order });
  expect([1, 2, 3, 4].map((runner) => placeOf(order, runner))).toEqual([3, 1, undefined, 1]);
  expect(read("state=final&place=1&place=3&place=")).toBe("The next place must be 2, not 3.");
  expect(read("state=final&place=1&place=x")).toMatch(/Enter 1, 2, 3/);
});

test("a final score after half-time is a correction only if the half-time score differs", () => {
  const half = { state: "halfTime", halfTime: [1, 0] } as const;
  const final = { state: "final", score: [2, 1] } as const;
  expect(isCorrection(half, final)).toBe(false);
  expect(isCorrection(half, { ...final, halfTime: [0, 1] })).toBe(true);
  expect(isCorrection(final, { ...final, score: [1, 2] })).toBe(true);
});
