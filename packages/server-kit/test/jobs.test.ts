import { expect, it, onTestFinished, vi } from "vitest";
import { type Job, Jobs } from "../src/jobs.ts";

function start(declared: Partial<Job> = {}) {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const warnings: string[] = [];
  const jobs = new Jobs("The node", (warning) => warnings.push(warning));
  const run = vi.fn<Job["run"]>(async () => undefined);
  jobs.start({ name: "sweep", purpose: "sweep", subject: "disk", everyMs: 1_000, run, ...declared });
  return { jobs, run, warnings, pass: (ms: number) => vi.advanceTimersByTimeAsync(ms) };
}

it("logs a failure once, reports it after a minute, and forgets it at the next success", async () => {
  const { jobs, run, warnings, pass } = start();
  await pass(1_000);
  run.mockRejectedValue(new Error("no broom"));
  await pass(60_000);
  expect([warnings, jobs.findings()]).toEqual([["cannot sweep, and will try again: no broom"], []]);
  await pass(1_000);
  expect(jobs.findings()).toMatchObject([
    {
      id: "disk: sweep fails",
      isProblem: true,
      text: "The node has been unable to sweep for 60 s: no broom",
    },
  ]);
  expect(jobs.metrics()).toContain('quorumbook_job_failing_seconds{task="sweep"} 60\n');
  expect(jobs.metrics()).toContain('quorumbook_job_last_success_seconds{task="sweep"} 1\n');
  run.mockResolvedValueOnce(undefined);
  await pass(2_000);
  expect([warnings.length, jobs.findings()]).toEqual([2, []]);
});

it("pauses briefly while there is more to do, and after a failure that it does not log yet", async () => {
  const { run, warnings, pass } = start({ busyMs: 10, retryMs: 100, quietMs: 50 });
  run.mockResolvedValueOnce(true).mockRejectedValueOnce(new Error("away"));
  const counts = [];
  for (const ms of [10, 10, 99, 1, 999, 1]) counts.push((await pass(ms), run.mock.calls.length));
  expect([counts, warnings]).toEqual([[1, 2, 2, 3, 3, 4], []]);
});

it("begins no run beside a slow one, and waits for that one at its stop", async () => {
  const { jobs, run, warnings, pass } = start();
  const slow = Promise.withResolvers<void>();
  run.mockReturnValue(slow.promise);
  await pass(5_000);
  const onStopped = vi.fn();
  void jobs.stop().then(onStopped);
  await pass(5_000);
  expect([onStopped.mock.calls.length, run.mock.calls[0]?.[0].aborted]).toEqual([0, true]);
  slow.reject(new Error("stopped"));
  await pass(5_000);
  expect([onStopped.mock.calls.length, run.mock.calls.length, warnings]).toEqual([1, 1, []]);
});
