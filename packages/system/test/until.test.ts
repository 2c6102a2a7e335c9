import { expect, onTestFinished, test, vi } from "vitest";
import { until } from "../src/lib/until.ts";

test.for(["there", undefined])(
  "a wait that stalls past its deadline looks once more, and gives %s",
  async (found) => {
    vi.useFakeTimers({ toFake: ["performance"] });
    onTestFinished(() => void vi.useRealTimers());
    const look = vi
      .fn<() => string | undefined>(() => found)
      .mockImplementationOnce(() => void vi.advanceTimersByTime(2_000));
    expect(await until(look, 1_000, 0)).toBe(found);
    expect(look).toHaveBeenCalledTimes(2);
  },
);
