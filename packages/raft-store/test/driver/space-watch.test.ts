import { expect, test } from "vitest";
import { SpaceWatch } from "../../src/driver/disk/space-watch.ts";
import type { Runtime } from "../../src/runtime.ts";
import { MemoryFileSystem } from "../storage/memory-file-system.ts";

/** A disk with the given free space, and a watch whose checks the test triggers. */
function watched(reserveBytes: number) {
  const fileSystem = new MemoryFileSystem();
  const reported: [low: boolean, freeBytes: number][] = [];
  const failures: unknown[] = [];
  const it = { free: 100, next: undefined as (() => void) | undefined };
  fileSystem.freeBytes = async () => {
    if (it.free < 0) throw new Error("statfs failed");
    return it.free;
  };
  const scheduler = {
    after: (_: number, callback: () => void) => {
      it.next = callback;
      return { cancel: () => void (it.next = undefined) };
    },
  };
  const watch = new SpaceWatch(fileSystem, "/data", reserveBytes, { scheduler } as unknown as Runtime, {
    space: (low, freeBytes) => void reported.push([low, freeBytes]),
    failed: (error) => void failures.push(error),
  });
  const check = async (free: number): Promise<void> => {
    it.free = free;
    it.next?.();
    await new Promise((resolve) => setImmediate(resolve));
  };
  return { it, watch, reported, failures, check };
}

test("low space is reported at each check, and recovery once", async () => {
  const { watch, reported, check } = watched(50);
  await watch.start();
  expect(reported).toEqual([]);
  for (const free of [49, 10, 50, 60]) await check(free);
  expect(reported).toEqual([
    [true, 49],
    [true, 10],
    [false, 50],
  ]);
});

test("there are no checks without a reserve, or after stop", async () => {
  const off = watched(0);
  await off.watch.start();
  expect(off.it.next).toBeUndefined();
  const { watch, it } = watched(50);
  await watch.start();
  watch.stop();
  expect(it.next).toBeUndefined();
});

test("a failed space check is a storage failure", async () => {
  const { watch, failures, check } = watched(50);
  await watch.start();
  await check(-1);
  expect(failures).toHaveLength(1);
});

test("the room for a snapshot can be measured without a reserve, and a failure of that stops nothing", async () => {
  expect(await watched(50).watch.measureSnapshotBytesMax()).toBe(75);
  const { watch, it, failures } = watched(0);
  expect(await watch.measureSnapshotBytesMax()).toBe(100);
  it.free = -1;
  expect(await watch.measureSnapshotBytesMax()).toBeUndefined();
  expect(failures).toEqual([]);
});
