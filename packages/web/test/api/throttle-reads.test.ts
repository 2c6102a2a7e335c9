import { expect, test } from "vitest";
import { throttleReads } from "../../src/api/throttle-reads.ts";

/** Lets pending promises settle. */
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function watched() {
  const begun = { readings: 0 };
  let answer: () => void = () => undefined;
  let wake: () => void = () => undefined;
  const moved = throttleReads(
    () => {
      begun.readings += 1;
      return new Promise((resolve) => {
        answer = resolve;
      });
    },
    () =>
      new Promise((resolve) => {
        wake = resolve;
      }),
  );
  return { moved, begun, answer: () => answer(), wake: () => wake() };
}

test("the first change is read at once, and changes during a reading cause one more after the pause", async () => {
  const { moved, begun, answer, wake } = watched();
  moved();
  expect(begun.readings).toBe(1);
  moved();
  moved();
  answer();
  await settle();
  expect(begun.readings).toBe(1);
  wake();
  await settle();
  expect(begun.readings).toBe(2);
});

test("nothing is read without a change, and the next change is read at once", async () => {
  const { moved, begun, answer, wake } = watched();
  moved();
  answer();
  wake();
  await settle();
  expect(begun.readings).toBe(1);
  moved();
  expect(begun.readings).toBe(2);
});
