import { createBook } from "@quorumbook/betting-core";
import { expect, onTestFinished, test, vi } from "vitest";
import { RecentCloses } from "../../src/features/months/recent-closes.ts";

test("an export is dropped five minutes after its last request", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const recent = new RecentCloses(createBook());
  const closeOf = () => recent.closeOf({ from: 0, until: 1, index: 0 }, true)!;
  const close = closeOf();
  const walk = recent.walkTo(close, 0);
  const keptAfter = (ms: number) => {
    vi.advanceTimersByTime(ms);
    return [closeOf() === close, recent.walkTo(close, 0) === walk];
  };
  expect([299_999, 299_999, 300_000].flatMap(keptAfter)).toEqual([true, true, true, true, false, false]);
});
