import { expect, it, onTestFinished, vi } from "vitest";
import type { LogStatus } from "../../src/replication/log/replicated-log.ts";
import { snapshotsJob } from "../../src/replication/log/timely-snapshots.ts";
import { testJobs } from "../support/test-jobs.ts";

const seconds = (count: number) => vi.advanceTimersByTimeAsync(count * 1_000);

function start(snapshotMs = 0) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const status = { ready: true, appliedIndex: 100, snapshotIndex: 0 };
  const machine = { replayMs: 0, restoreMs: 0 };
  const takeSnapshot = vi.fn(async () => {
    machine.replayMs = 0;
    if (snapshotMs > 0) await new Promise((resolve) => setTimeout(resolve, snapshotMs));
    return (status.snapshotIndex = status.appliedIndex);
  });
  const warnings: string[] = [];
  const log = { status: () => status as LogStatus, takeSnapshot };
  const [jobs, job] = [testJobs(warnings), snapshotsJob(log, machine)];
  jobs.start(job);
  return { status, machine, takeSnapshot, warnings, jobs, job };
}

it("takes a snapshot when a restart would replay for seconds, but not while the node catches up", async () => {
  const { status, machine, takeSnapshot } = start();
  machine.replayMs = 9_999;
  await seconds(5);
  machine.replayMs = 15_000;
  status.ready = false;
  await seconds(5);
  expect(takeSnapshot).not.toHaveBeenCalled();
  status.ready = true;
  await seconds(5);
  expect(takeSnapshot).toHaveBeenCalledTimes(1);
});

it("lets a book whose snapshot takes long replay for longer", async () => {
  const { machine, takeSnapshot } = start(10_000);
  machine.replayMs = 15_000;
  await seconds(2);
  machine.replayMs = 39_000;
  await seconds(30);
  expect(takeSnapshot).toHaveBeenCalledTimes(1);
  machine.replayMs = 60_000;
  await seconds(1);
  expect(takeSnapshot).toHaveBeenCalledTimes(2);
});

it("does not write a large book again right after it has read it", async () => {
  const { machine, takeSnapshot } = start();
  Object.assign(machine, { restoreMs: 300_000, replayMs: 599_000 });
  await seconds(5);
  expect(takeSnapshot).not.toHaveBeenCalled();
  machine.replayMs = 900_000;
  await seconds(1);
  expect(takeSnapshot).toHaveBeenCalledTimes(1);
});

it("repeats a refused snapshot after a pause", async () => {
  const { machine, takeSnapshot, warnings } = start();
  takeSnapshot.mockRejectedValueOnce(new Error("the disk is full"));
  machine.replayMs = 15_000;
  await seconds(30);
  expect(warnings).toEqual([expect.stringMatching(/again: the disk is full$/)]);
  expect(takeSnapshot).toHaveBeenCalledTimes(1);
  machine.replayMs = 0;
  await seconds(1);
  expect(takeSnapshot).toHaveBeenCalledTimes(2);
});

it("takes a snapshot a day if the log has grown", async () => {
  const { status, takeSnapshot, jobs, job } = start();
  await jobs.stop();
  const hours = async (count: number) => {
    vi.advanceTimersByTime(count * 3_600_000);
    await job.run(new AbortController().signal);
  };
  status.appliedIndex = 10_000;
  await hours(2);
  expect(status.snapshotIndex).toBe(10_000);
  status.appliedIndex = 19_999;
  await hours(24);
  status.appliedIndex = 20_000;
  await hours(1);
  expect(takeSnapshot).toHaveBeenCalledTimes(1);
  await hours(23);
  expect(takeSnapshot).toHaveBeenCalledTimes(2);
});
