import { expect, test } from "vitest";
import { SnapshotSpace } from "../../src/driver/snapshots/snapshot-space.ts";
import { ManualRuntime } from "./manual-runtime.ts";

function roomOn(
  checked: { snapshotBytesMax: number },
  measure: (second: number) => number | undefined = () => checked.snapshotBytesMax,
) {
  const runtime = new ManualRuntime();
  const reported: string[] = [];
  const space = Object.assign(checked, {
    measureSnapshotBytesMax: async () => measure(runtime.nowMs / 1000),
  });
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

test.each<[string, (second: number) => number | undefined, number[]]>([
  ["stays one byte short", () => 99, [0, 60, 120]],
  ["cannot be measured", () => undefined, [0, 60, 120]],
  ["becomes just enough", (second) => (second < 10 ? 99 : 100), [0, 10, 70, 130]],
  ["hides a quota", (second) => 5000 + (second % 7), [0, 1, 61, 121]],
  ["seems endless", () => Number.POSITIVE_INFINITY, [0, 1, 61, 121]],
  ["seemed enough, and then grows", (second) => (second < 10 ? 100 : 200), [0, 1, 10, 70, 130]],
  ["comes and goes", (second) => (second % 2) * 5000, [0, 1, 3, 5, 65, 125]],
])(
  "a snapshot that always runs out is tried only a few times if the free space %s",
  async (_, measure, expected) => {
    const { room, runtime } = roomOn({ snapshotBytesMax: Number.POSITIVE_INFINITY }, measure);
    const triedAt: number[] = [];
    for (let second = 0; second < 150; second++) {
      runtime.nowMs = 1000 * second;
      await room.recheck(100);
      if (!room.has(100, false)) continue;
      triedAt.push(second);
      room.ranOut();
    }
    expect(triedAt).toEqual(expected);
  },
);

test("the disk is measured only during the pause, twice a second, against the size that was reached", async () => {
  const measuredAt: number[] = [];
  const { room, runtime } = roomOn({ snapshotBytesMax: Number.POSITIVE_INFINITY }, (second) => {
    measuredAt.push(second);
    return 89;
  });
  await room.recheck(10);
  room.ranOut(90);
  for (const nowMs of [499, 500, 999, 1000, 60_000]) {
    runtime.nowMs = nowMs;
    await room.recheck(10);
  }
  expect(measuredAt).toEqual([0.5, 1]);
});

test("a measurement does not end the pause of a later failure", async () => {
  const { room, runtime } = roomOn({ snapshotBytesMax: 100 });
  room.ranOut();
  runtime.nowMs = 1000;
  const measured = room.recheck(10);
  room.ranOut();
  await measured;
  expect(room.has(10, false)).toBe(false);
});

test("room does not end the pause after a failure of the machine", async () => {
  const { room, runtime } = roomOn({ snapshotBytesMax: 100 });
  room.ranOut();
  room.backOff();
  runtime.nowMs = 1000;
  await room.recheck(10);
  expect(room.has(10, false)).toBe(false);
});

test("a snapshot that succeeds ends the pause, and the size of the failed one is forgotten", () => {
  const { room } = roomOn({ snapshotBytesMax: 50 });
  room.ranOut(90);
  room.succeeded();
  expect(room.has(10, false)).toBe(true);
});
