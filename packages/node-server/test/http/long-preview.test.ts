import { createBook } from "@quorumbook/betting-core";
import { expect, onTestFinished, test, vi } from "vitest";
import { longPreview } from "../../src/features/games/long-preview.ts";

/** A preview that counts for so many seconds. */
function slowPreview(seconds: number) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const book = createBook();
  const count = vi.fn(async (isLate: () => boolean) => {
    for (let left = seconds; left > 0; left--) {
      await new Promise((resolve) => setTimeout(resolve, 1_000));
      if (isLate()) return "uncounted";
    }
    return "counted";
  });
  const ask = async (query = {}, body = "home") => {
    const response = longPreview(book, "result", { query, body }, count).catch(({ refusal }) => refusal.code);
    await vi.advanceTimersByTimeAsync(6_000);
    return response;
  };
  return { ask, count };
}

test("a late preview is refused and keeps counting, so that a retry succeeds, once", async () => {
  const { ask, count } = slowPreview(14);
  expect([await ask(), await ask(), await ask(), count.mock.calls.length]).toEqual([
    "overloaded",
    "overloaded",
    "counted",
    1,
  ]);
  expect(await ask()).toBe("overloaded");
});

test("another result does not get that count", async () => {
  const { ask } = slowPreview(8);
  expect([await ask(), await ask({}, "away"), await ask()]).toEqual(["overloaded", "overloaded", "counted"]);
});

test("multiples stay uncounted only on request, also after an abandoned count", async () => {
  const { ask, count } = slowPreview(100);
  await ask();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await count.mock.results[0]!.value).toBe("uncounted");
  expect([await ask(), await ask({ multiples: "optional" })]).toEqual(["overloaded", "uncounted"]);
});
