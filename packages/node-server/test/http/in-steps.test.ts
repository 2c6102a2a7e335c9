// @module-tag feature
import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { prepareExposure } from "../../src/features/games/prepare-exposure.ts";
import { inSteps, unlessLate } from "../../src/http/in-steps.ts";

function* read(onStep: () => void) {
  for (let step = 0; step < 3; step++) {
    yield undefined;
    onStep();
  }
  return "whole";
}

it("gives a turn one step, however many reads run", async () => {
  let steps = 0;
  const reads = Array.from({ length: 5 }, () => inSteps(read(() => steps++)));
  for (let turn = 1; turn <= 5; turn++) {
    await setImmediate();
    expect(steps).toBeLessThanOrEqual(turn);
  }
  expect(await Promise.all(reads)).toEqual(Array(5).fill("whole"));
});

it("ends a read whose time is over", async () => {
  let steps = 0;
  expect(
    await inSteps(
      unlessLate(
        read(() => steps++),
        () => steps > 0,
      ),
    ),
  ).toBe("late");
  expect(steps).toBe(1);
});

it("refuses an exposure whose legs are not summed in time, so that no readers pile up", async () => {
  const book = { steps: { prepareExposure: () => read(() => undefined) } } as never;
  await expect(prepareExposure(book, [], () => true)).rejects.toMatchObject({
    refusal: { code: "overloaded" },
  });
});
