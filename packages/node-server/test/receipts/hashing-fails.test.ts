import { expect, it, onTestFinished, vi } from "vitest";
import { startMemoryNode } from "../support/memory-node.ts";

it("ends a node that fails to hash its history", async () => {
  const onFatal = vi.fn();
  const started = await startMemoryNode({ onFatal });
  onTestFinished(() => started.close());
  const { jobs, machine } = started.node.services;
  const error = new RangeError("Array buffer allocation failed");
  vi.spyOn(machine.book.history, "hash").mockImplementation(() => {
    throw error;
  });
  for (const job of jobs.started) if (job.name === "hashing") await jobs.runNow(job);
  // A turn that stalls at its start hashes nothing, and leaves the failure to the next.
  await expect.poll(() => onFatal.mock.calls).toEqual([[error]]);
});
