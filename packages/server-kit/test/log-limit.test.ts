import { expect, onTestFinished, test, vi } from "vitest";
import { LogLimit } from "../src/log-limit.ts";

test("a minute has ten lines for a user and a hundred in all, and then says how many were left out", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const omitted: number[] = [];
  const limit = new LogLimit((count) => omitted.push(count));
  const allowed = (userOf: (at: number) => string): number =>
    Array.from({ length: 200 }, (_, at) => limit.allows(userOf(at))).filter(Boolean).length;
  expect([allowed(() => "ann"), allowed(String)]).toEqual([10, 90]);
  vi.advanceTimersByTime(60_000);
  expect([omitted, allowed(() => "ann")]).toEqual([[300], 10]);
});
