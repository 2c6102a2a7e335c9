import { expect, test } from "vitest";
import { SnapshotSpace } from "../../src/driver/snapshots/snapshot-space.ts";
import { ManualRuntime } from "./manual-runtime.ts";

function roomOn(space: { snapshotBytesMax: number }) {
  const runtime = new ManualRuntime();
  const reported: string[] = [];
  return { runtime, reported, room: new SnapshotSpace(space, runtime.clock, () => reported.push("no room")) };
}

test("a snapshot needs the size of the previous one, besides the log's reserve", () => {
  const space = { snapshotBytesMax: 100 };
  const { room, reported } = roomOn(space);
  expect(room.has(100, false)).toBe(true);
  expect([room.has(101, false), room.has(101, false)]).toEqual([false, false]);
  expect(reported).toHaveLength(1);
  space.snapshotBytesMax = 101;
  expect(room.has(101, false)).toBe(true);
  space.snapshotBytesMax = 0;
  expect(room.has(101, false)).toBe(false);
  expect(reported).toHaveLength(2);
});

test("after running out of space, the next snapshot waits a minute unless it is requested", () => {
  const space = { snapshotBytesMax: 100 };
  const { room, runtime, reported } = roomOn(space);
  expect(room.has(10, false)).toBe(true);
  room.ranOut(90);
  expect(room.has(10, false)).toBe(false);
  runtime.nowMs = 59_999;
  expect(room.has(10, false)).toBe(false);
  expect(room.has(10, true)).toBe(true);
  runtime.nowMs = 60_000;
  expect(room.has(10, false)).toBe(true);
  expect(reported).toHaveLength(1);
  // It is known to need more by now.
  space.snapshotBytesMax = 89;
  expect(room.has(10, true)).toBe(false);
});
