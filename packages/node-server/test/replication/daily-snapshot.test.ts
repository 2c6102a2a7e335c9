import { expect, it, onTestFinished, vi } from "vitest";
import { startDailySnapshots } from "../../src/replication/log/daily-snapshot.ts";
import type { LogStatus } from "../../src/replication/log/replicated-log.ts";

const hours = (count: number) => vi.advanceTimersByTimeAsync(count * 3_600_000);

it("takes a snapshot a day if the log has grown, goes on after a failure, and stops", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const status = { appliedIndex: 10_000, snapshotIndex: 0 };
  const takeSnapshot = vi.fn(async () => (status.snapshotIndex = status.appliedIndex));
  takeSnapshot.mockRejectedValueOnce(new Error("the disk is full"));
  const warnings: string[] = [];
  const log = { status: () => status as LogStatus, takeSnapshot };
  const stop = startDailySnapshots(log, (warning) => warnings.push(warning));
  await hours(2);
  expect(warnings).toEqual([expect.stringMatching(/tomorrow: the disk is full$/)]);
  await hours(24);
  expect(status.snapshotIndex).toBe(10_000);
  status.appliedIndex = 19_999;
  await hours(24);
  expect(takeSnapshot).toHaveBeenCalledTimes(2);
  status.appliedIndex = 20_000;
  stop();
  await hours(48);
  expect(takeSnapshot).toHaveBeenCalledTimes(2);
});
