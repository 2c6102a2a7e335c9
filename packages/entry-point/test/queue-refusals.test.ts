import { expect, it, onTestFinished, vi } from "vitest";
import { QueueRefusals } from "../src/queue-refusals.ts";

it("logs a burst once, then at most once a minute, and the rest when the gateway stops", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const counts: string[] = [];
  const refusals = new QueueRefusals((text) => counts.push(String(text.match(/\d+/g))));
  for (let count = 0; count < 1_009; count++) refusals.count("bet");
  vi.advanceTimersByTime(5_000);
  refusals.count("handshake");
  vi.advanceTimersByTime(59_999);
  expect(counts).toEqual(["1009,0"]);
  vi.advanceTimersByTime(600_000);
  refusals.count("bet");
  refusals.close();
  expect(counts).toEqual(["1009,0", "0,1", "1,0"]);
  expect([refusals.takeReport(), refusals.takeReport()]).toEqual([
    expect.stringMatching(/ 1010 1$/),
    undefined,
  ]);
});
