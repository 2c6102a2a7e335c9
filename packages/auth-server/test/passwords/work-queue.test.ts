import { describe, expect, it, onTestFinished, vi } from "vitest";
import { StoreError } from "../../src/errors.ts";
import { workQueue } from "../../src/passwords/work-queue.ts";

describe("the work queue", () => {
  it("limits concurrent tasks, keeps their order, and refuses work when full", async () => {
    const queue = workQueue({ concurrent: 2, waiting: 2 });
    const started: number[] = [];
    const gates = Array.from({ length: 4 }, () => Promise.withResolvers<number>());
    const results = [0, 1, 2, 3, 4].map((i) =>
      queue.run(async () => {
        started.push(i);
        return (await gates[i]?.promise) ?? -1;
      }),
    );
    expect([queue.running, queue.waiting]).toEqual([2, 2]);
    expect(await results[4]).toBe("full");
    expect(started).toEqual([0, 1]);
    gates[1]?.resolve(10);
    expect(await results[1]).toBe(10);
    expect(started).toEqual([0, 1, 2]);
    for (const gate of gates) gate.resolve(20);
    expect(await Promise.all(results)).toEqual([20, 10, 20, 20, "full"]);
    expect(started).toEqual([0, 1, 2, 3]);
    expect([queue.running, queue.waiting]).toEqual([0, 0]);
  });

  it("refuses work whose turn does not come in time, and gives the slot to the next", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const queue = workQueue({ concurrent: 1, waiting: 3 });
    const gate = Promise.withResolvers<string>();
    const results = [queue.run(() => gate.promise), queue.run(async () => "late")];
    await vi.advanceTimersByTimeAsync(1_000);
    results.push(
      queue.run(async () => "in time"),
      queue.run(async () => "hurried", 100),
    );
    await vi.advanceTimersByTimeAsync(3_500);
    gate.resolve("first");
    expect(await Promise.all(results)).toEqual(["first", "full", "in time", "full"]);
    expect([queue.running, queue.waiting, vi.getTimerCount()]).toEqual([0, 0, 0]);
  });

  it("passes the slot of a failed task to the next", async () => {
    const queue = workQueue({ concurrent: 1, waiting: 1 });
    const failed = queue.run(() => Promise.reject(new Error("no")));
    const next = queue.run(async () => "ran");
    await expect(failed).rejects.toThrow("no");
    expect(await next).toBe("ran");
    expect(queue.running).toBe(0);
  });
});

it("refuses all waiting jobs when one finds the database unavailable", async () => {
  const queue = workQueue({ concurrent: 1, waiting: 5 });
  const failing = queue.run(() => Promise.reject(new StoreError("STORE_UNAVAILABLE", "time-out")));
  const waiting = [1, 2].map(() => queue.run(async () => "done"));
  await expect(failing).rejects.toThrow("time-out");
  expect(await Promise.all(waiting)).toEqual(["full", "full"]);
  expect(await queue.run(async () => "done")).toBe("done");
});
