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

it("doubles the pause after each failure up to its limit, and begins again after a success", async () => {
  const { run, pass } = start({ retryMs: 100, retryMsMax: 300 });
  const times: number[] = [];
  run.mockImplementation(() => {
    if (times.push(Date.now()) !== 5) throw new Error("away");
  });
  await pass(3_000);
  expect(times).toEqual([1_000, 1_100, 1_300, 1_600, 1_900, 2_900, 3_000]);
});

it("keeps a failure while no run is due", async () => {
  const { jobs, run, pass } = start({ isDue: () => Date.now() <= 1_000 });
  run.mockRejectedValueOnce(new Error("away"));
  await pass(61_000);
  expect([run.mock.calls.length, jobs.findings().length]).toEqual([1, 1]);
});

it("runs when it is woken, once more for all wakes during a run, and not after its stop", async () => {
  let wake = (): void => undefined;
  const unsubscribe = vi.fn();
  const { jobs, run, pass } = start({ wakeOn: (given) => ((wake = given), unsubscribe) });
  run.mockImplementationOnce(() => (wake(), wake()));
  await pass(500);
  wake();
  expect(run).toHaveBeenCalledOnce();
  await pass(999);
  await jobs.stop();
  wake();
  expect([run.mock.calls.length, unsubscribe.mock.calls.length]).toEqual([2, 1]);
});

it.each([
  { isLong: false, limitMs: 300_000, span: "5 min" },
  { isLong: true, limitMs: 21_600_000, span: "6 h" },
])("reports a run that hangs for $span, until it ends", async ({ isLong, limitMs, span }) => {
  const { jobs, run, warnings, pass } = start({ isLong, busyMs: 0 });
  const slow = Promise.withResolvers<void>();
  run.mockReturnValueOnce(slow.promise);
  await pass(limitMs - 1);
  expect(jobs.findings()).toEqual([]);
  await pass(1);
  expect(jobs.findings()).toMatchObject([
    { text: `The node has been unable to sweep for ${span}: the job has started, but hangs` },
  ]);
  expect([warnings.length, run.mock.calls.length]).toEqual([1, 1]);
  slow.resolve();
  await pass(400_000);
  expect([warnings.length, jobs.findings()]).toEqual([1, []]);
});

it("tells of one outage once, however many jobs it stops", async () => {
  const { jobs, run, warnings, pass } = start();
  jobs.start({ name: "mop", purpose: "mop", subject: "disk", everyMs: 1_000, run });
  run.mockRejectedValue(new Error("locked out", { cause: new Error("no key") }));
  await pass(61_000);
  expect(warnings).toHaveLength(1);
  expect(jobs.findings()).toMatchObject([
    { text: "The node has been unable to sweep or to mop for 60 s: locked out: no key" },
  ]);
});

it("logs a reason that keeps changing once a minute", async () => {
  const { run, warnings, pass } = start();
  run.mockImplementation(() => Promise.reject(new Error(`request ${Date.now()} failed`)));
  await pass(120_000);
  expect(warnings).toHaveLength(2);
});

it("stops speaking for a process that has gone silent", async () => {
  const { jobs, pass } = start();
  jobs.speakFor(jobs.states().map((state) => ({ ...state, name: "mop", failingMs: 60_000 })));
  await pass(29_999);
  expect(jobs.findings()).toHaveLength(1);
  await pass(1);
  expect(jobs.findings()).toEqual([]);
});
